package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Table;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe jobs}. */
@Command(
    name = "jobs",
    mixinStandardHelpOptions = true,
    description = {
      "List the long work of a node, or follow one job to its end.",
      "",
      "A job goes on after Ctrl-C. Only the node that runs it knows it."
    })
public final class JobsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Parameters(paramLabel = "ID", arity = "0..1", description = "The job to follow.")
  private @Nullable String id;

  @Override
  public Integer call() throws CommandFailure {
    NodeClient client = connection.client();
    try (Printer out = new Printer(spec)) {
      if (id != null) {
        JobReport.print("job " + id, Job.find(client, id).await(out), out);
        return ExitCode.OK;
      }
      List<List<String>> rows = Json.list(client.send(Request.get("/jobs")), JobsCommand::row);
      out.table(
          Table.of(
              "Jobs of " + client.address(),
              List.of("id", "started", "kind", "subject", "state"),
              rows));
    }
    return ExitCode.OK;
  }

  private static List<String> row(JsonNode job) {
    String state = job.path("state").asText();
    return List.of(
        job.path("id").asText(),
        job.path("startedAt").asText(),
        job.path("kind").asText(),
        job.path("subject").asText(""),
        state.equals("running")
            ? Job.progress(job)
            : state + Json.text(job.path("message")).map(it -> ": " + it).orElse(""));
  }
}
