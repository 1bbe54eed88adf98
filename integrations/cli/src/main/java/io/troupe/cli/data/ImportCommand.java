package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe import FILE}. */
@Command(
    name = "import",
    mixinStandardHelpOptions = true,
    description = {
      "Add the data of an export to the running cluster.",
      "",
      "A file with outbox messages, timers or calls needs --pause-calls or --allow-calls. Entities"
          + " that this cluster has erased are left out."
    })
public final class ImportCommand extends JobCommand {
  @Parameters(
      paramLabel = "FILE",
      description = "The file: an absolute path on the node that is asked.")
  private String source = "";

  @Option(
      names = "--pause-calls",
      description =
          "For a trial: pause all calls of the cluster first, until `troupe calls resume --all`.")
  private boolean pausesCalls;

  @Option(
      names = "--allow-calls",
      description =
          "Make the calls of the file, and those that its outbox messages and timers cause.")
  private boolean allowsCalls;

  @Override
  Request request() throws CommandFailure {
    Map<String, Object> body = new HashMap<>(Map.of("source", Arguments.onNode(source)));
    if (pausesCalls && allowsCalls) {
      throw CommandFailure.usage("give --pause-calls or --allow-calls, not both");
    } else if (pausesCalls) {
      body.put("pauseCalls", true);
    } else if (allowsCalls) {
      body.put("allowCalls", true);
    }
    return Request.post("/import", body);
  }

  @Override
  String summary() {
    return "imported " + source;
  }
}
