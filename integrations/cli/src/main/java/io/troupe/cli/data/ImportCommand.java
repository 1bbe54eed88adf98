package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import java.util.Map;
import picocli.CommandLine.Command;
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

  @Override
  Request request() throws CommandFailure {
    return Request.post("/import", Map.of("source", Arguments.onNode(source)));
  }

  @Override
  String summary() {
    return "imported " + source;
  }
}
