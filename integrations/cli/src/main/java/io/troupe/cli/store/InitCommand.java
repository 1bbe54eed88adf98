package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code troupe init}. */
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    description = {
      "Bootstrap a cluster with an empty store, and the application's own groups.",
      "",
      "Servers wait for this, as do laptops with troupe.sharding.bootstrap = command. Start all"
          + " bootstrap nodes, and run it once, at any node. It is refused if a node has a store.",
      "",
      "For groups, registers and synods without a store, after a restore, or on nodes that have"
          + " joined later, run it at one of their first members.",
      "",
      "Do not run it in each deployment: it would bootstrap an empty store when the volumes are not"
          + " mounted. After a loss of all disks, use `troupe backup restore SOURCE` in its place.",
      "",
      "With troupe.sharding.switch.replaces, it opens the store without the database's data. To"
          + " keep that data, use `troupe migrate start` in its place."
    })
public class InitCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() throws CommandFailure {
    NodeClient client = connection.client();
    try (Printer out = new Printer(spec)) {
      boolean hasBegunStore = !client.send(Request.post("/init")).isEmpty();
      out.done(
          hasBegunStore
              ? "the cluster is bootstrapped. Now follow `troupe status`"
              : "this node may bootstrap its groups. Now follow `troupe group status`");
    }
    return ExitCode.OK;
  }
}
