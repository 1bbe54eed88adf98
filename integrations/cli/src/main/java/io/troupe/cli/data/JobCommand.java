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
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that starts a job on a node, follows it, and prints its result. */
abstract class JobCommand implements Callable<Integer> {
  private static final Set<String> SHOWN_IF_ANY = Set.of("sends", "timers", "keys");

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  /** Checks the arguments, and returns the request that starts the job. */
  abstract Request request() throws CommandFailure;

  /** Returns the first words of the last line. */
  abstract String summary();

  @Override
  public final Integer call() throws CommandFailure {
    NodeClient client = connection.client();
    Request request = request();
    try (Printer out = new Printer(spec)) {
      report(summary(), Job.start(client, request).await(out), out);
    }
    return ExitCode.OK;
  }

  /** Prints the result of a job, and fails if that has left ids out. */
  static void report(String summary, JsonNode result, Printer out) throws CommandFailure {
    String counts =
        result.properties().stream()
            .filter(field -> field.getValue().isValueNode())
            .filter(
                field -> !SHOWN_IF_ANY.contains(field.getKey()) || field.getValue().asLong() > 0)
            .map(field -> field.getKey() + " " + field.getValue().asText())
            .collect(Collectors.joining(", "));
    String line = counts.isEmpty() ? summary : summary + " (" + counts + ")";
    for (String node : Json.texts(result.path("away"))) {
      out.warning(node + " is away, and still has the data: it erases it when it returns");
    }
    Json.texts(result.path("warnings")).forEach(out::warning);
    JsonNode refused = result.path("refused");
    if (refused.isEmpty()) {
      out.done(line);
      return;
    }
    refused.properties().forEach(id -> out.warning(id.getKey() + ": " + id.getValue().asText()));
    throw new CommandFailure(
        ExitCode.NO, line + ", except the " + refused.size() + " ids that are listed");
  }
}
