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
      "Take back the replicas that a node has set aside for a copy of a disk.",
      "",
      "Stop the nodes that have gone on from the copy, and name the node with `--at`. Gives up the"
          + " writes of the copy's side, and asks first. Then restart the node."
    })
public final class RejectCopyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Override
  public Integer call() throws CommandFailure {
    try (Printer out = new Printer(spec)) {
      confirmation.require(
          "The store goes on without the writes that were made on the copy's side. Do not go on if"
              + " you have admitted that copy.");
      ConnectionOptions.of(spec).client().send(Request.post("/reject-copy"));
      out.done("the copy is rejected. Now restart this node, and follow `troupe status`");
    }
    return ExitCode.OK;
  }
}
