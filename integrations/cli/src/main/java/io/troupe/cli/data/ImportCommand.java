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
    description = {"Add the data of an export to the running cluster."})
public final class ImportCommand extends JobCommand {
  @Parameters(
      paramLabel = "FILE",
      description = "The file: an absolute path on the node that is asked.")
  private String source = "";

  @Option(
      names = "--pause-calls",
      description = "Pause all calls of the cluster first, until `troupe calls resume`.")
  private boolean pausesCalls;

  @Option(
      names = "--without-erased",
      description = "Leave out the entities that this cluster has erased.")
  private boolean withoutErased;

  @Override
  Request request() throws CommandFailure {
    Map<String, Object> body = new HashMap<>(Map.of("source", Arguments.onNode(source)));
    if (pausesCalls) {
      body.put("pauseCalls", true);
    }
    if (withoutErased) {
      body.put("withoutErased", true);
    }
    return Request.post("/import", body);
  }

  @Override
  String summary() {
    return "imported " + source;
  }
}
