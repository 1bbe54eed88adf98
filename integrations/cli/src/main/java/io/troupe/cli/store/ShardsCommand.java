package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code ./troupe shards}: the demo's former names of {@code status}, {@code drain} and {@code
 * admit}.
 */
@Command(
    name = "shards",
    hidden = true,
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Former names of status --at, nodes drain and nodes admit.")
public final class ShardsCommand {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Show how many shards each node holds and leads, and what is degraded.")
  int status() throws CommandFailure {
    NodeClient client = connection.client();
    try (Printer out = new Printer(spec)) {
      StatusTable.print(client.status(), client.address(), out);
    }
    return ExitCode.OK;
  }

  @Command(
      name = "drain",
      mixinStandardHelpOptions = true,
      description = "Move all shards of a node to others, while they work.")
  int drain(@Parameters(paramLabel = "NODE", description = "Its troupe.node-id.") String node)
      throws CommandFailure {
    try (Printer out = new Printer(spec)) {
      new Drain(connection.client(), node, out).run();
    }
    return ExitCode.OK;
  }

  @Command(
      name = "admit",
      mixinStandardHelpOptions = true,
      description = "Let a node that was drained take its share of the shards again.")
  int admit(@Parameters(paramLabel = "NODE", description = "Its troupe.node-id.") String node)
      throws CommandFailure {
    connection.client().send(AdmitCommand.request(node));
    try (Printer out = new Printer(spec)) {
      out.line(node + " takes its share of the shards when it runs");
    }
    return ExitCode.OK;
  }
}
