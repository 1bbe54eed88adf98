package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe nodes drain NODE}. */
@Command(
    name = "drain",
    mixinStandardHelpOptions = true,
    description = {
      "Move all shards of a node to others, while they work.",
      "",
      "It takes none again until it is admitted. When it holds none, it can be stopped for good."
    })
public final class DrainCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NODE", description = "Its troupe.node-id.")
  private String node = "";

  @Override
  public Integer call() throws CommandFailure {
    try (Printer out = new Printer(spec)) {
      new Drain(ConnectionOptions.of(spec).client(), node, out).run();
    }
    return ExitCode.OK;
  }
}
