package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe backup create TARGET}. */
@Command(
    name = "create",
    mixinStandardHelpOptions = true,
    description = {
      "Back up the running cluster, as of one moment for all shards.",
      "",
      "If the target has a backup of this cluster, only what has changed since is added."
    })
final class BackupCreateCommand extends JobCommand {
  @Parameters(paramLabel = "TARGET", description = Arguments.ON_NODE)
  private String target = "";

  @Option(names = "--full", description = "Take a full backup, though an increment would do.")
  private boolean isFull;

  @Override
  Request request() throws CommandFailure {
    return Request.post("/backup", Map.of("target", Arguments.onNode(target), "full", isFull));
  }

  @Override
  String summary() {
    return "backed up to " + target;
  }
}
