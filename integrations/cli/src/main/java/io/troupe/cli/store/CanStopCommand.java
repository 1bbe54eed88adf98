package io.troupe.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.Answer;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe nodes can-stop NODE}. */
@Command(
    name = "can-stop",
    mixinStandardHelpOptions = true,
    description = {
      "Say whether all shards go on if a node is stopped now.",
      "",
      "Exits with 0 if so, and with 1 and the reasons if not. A yes reserves the stop: for some"
          + " 15 seconds, the node counts as stopped."
    })
public final class CanStopCommand implements Callable<Integer> {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NODE", description = "Its troupe.node-id.")
  private String node = "";

  @Option(names = "--wait", description = "Ask until the answer is yes, or the time is up.")
  private boolean waits;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "600",
      description = "The time for --wait. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds;

  @Override
  public Integer call() throws CommandFailure {
    NodeClient client = ConnectionOptions.of(spec).client();
    long endNanos = System.nanoTime() + Duration.ofSeconds(waits ? timeoutSeconds : 0).toNanos();
    try (Printer out = new Printer(spec)) {
      while (true) {
        try {
          ask(client);
          out.endProgress();
          out.line(node + " can be stopped");
          return ExitCode.OK;
        } catch (CommandFailure no) {
          if (!client.isTemporary(no) || System.nanoTime() - endNanos >= 0) {
            throw no;
          }
          out.progress(String.valueOf(no.getMessage()));
          Polling.pause(INTERVAL);
        }
      }
    }
  }

  private void ask(NodeClient client) throws CommandFailure {
    Request request = Request.get("/nodes/" + Request.encoded(node) + "/can-stop");
    Answer answer = client.answerTo(request);
    JsonNode body = answer.body().has("yes") ? answer.body() : answer.orFail(request);
    if (!body.path("yes").asBoolean()) {
      throw new CommandFailure(
          ExitCode.NO,
          node
              + " must not be stopped now: "
              + String.join("; ", Json.texts(body.path("reasons"))));
    }
  }
}
