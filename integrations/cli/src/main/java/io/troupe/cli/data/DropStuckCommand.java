package io.troupe.cli.data;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code troupe deliveries drop-stuck}. */
@Command(
    name = "drop-stuck",
    mixinStandardHelpOptions = true,
    description = {
      "Delete the outbox messages, timers and calls that `troupe deliveries` lists with the same"
          + " filters.",
      "",
      "Needs a filter. Counts them by type first, and then drops exactly those that it has counted,"
          + " at most 100,000. The messages behind a dropped outbox message go on, and may get"
          + " stuck in turn. Exits with 1, and drops nothing, if none fits or a shard does not"
          + " answer."
    })
public final class DropStuckCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private DeliveryFilterOptions filter = new DeliveryFilterOptions();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Override
  public Integer call() throws CommandFailure {
    if (filter.isEmpty()) {
      throw CommandFailure.usage(
          "say which to drop, with --type, --receiver, --sender, --kind, --call or --cause");
    }
    ChosenDeliveries chosen =
        ChosenDeliveries.stuck(
            ConnectionOptions.of(spec).client(), filter, "outbox message or timer");
    confirmation.require(
        "These are deleted for good, with their commands: %s.%s"
            .formatted(
                chosen.summary(),
                chosen.hasCalls()
                    ? " The entity of a dropped call gets no outcome; with `troupe calls fail` it"
                        + " does."
                    : ""));
    try (Printer out = new Printer(spec)) {
      chosen.change("/deliveries/drop-many", "dropped", "dropped", out);
      out.line(
          "An outbox message that is already on its way, or in a stash, may still take effect.");
    }
    return ExitCode.OK;
  }
}
