package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code troupe nodes}. */
@Command(
    name = "nodes",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Ask whether a node can stop, drain or admit it, or replace its lost disk.",
    subcommands = {
      CanStopCommand.class,
      DrainCommand.class,
      AdmitCommand.class,
      ReplaceCommand.class,
      RejectCopyCommand.class
    })
public final class NodesCommand {
  @Mixin ConnectionOptions connection = new ConnectionOptions();
}
