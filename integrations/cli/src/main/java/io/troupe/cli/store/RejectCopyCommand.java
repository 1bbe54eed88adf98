package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code troupe nodes reject-copy}. */
@Command(
    name = "reject-copy",
    mixinStandardHelpOptions = true,
    description = {
      "Take back the replicas that a node has set aside because of a stale or cloned disk.",
      "",
      "Stop the nodes that have gone on from the stale disk, and name the node with `--at`. Gives"
          + " up the writes that those nodes have made, and asks first. Then restart the node."
    })
public final class RejectCopyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Override
  public Integer call() throws CommandFailure {
    try (Printer out = new Printer(spec)) {
      confirmation.require(
          "The store goes on without the writes that were made on the side of the stale or cloned"
              + " disk. Do not go on if you have admitted that disk.");
      ConnectionOptions.of(spec).client().send(Request.post("/reject-copy"));
      out.done("the stale disk is rejected. Now restart this node, and follow `troupe status`");
    }
    return ExitCode.OK;
  }
}
