package io.troupe.cli.data;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe deliveries drop TYPE ID NUMBER}. */
@Command(
    name = "drop",
    mixinStandardHelpOptions = true,
    description = {
      "Delete an outbox message or a timer that waits, so that it is not tried again.",
      "",
      "An outbox message that is already on its way, or in the receiver's stash, may still take"
          + " effect. The outbox messages behind it go on. Exits with 1 if the entity has none with"
          + " this number."
    })
public final class DropDeliveryCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Parameters(
      index = "0",
      paramLabel = "TYPE",
      description = "The type of the sender, or of the entity that has the timer.")
  private String type = "";

  @Parameters(index = "1", paramLabel = "ID", description = "That entity's id.")
  private String id = "";

  /** A text, as picocli's error for a wrong number would not say where to find the right one. */
  @Parameters(
      index = "2",
      paramLabel = "NUMBER",
      description = "As `troupe deliveries` or `troupe entity TYPE ID` shows it.")
  private String number = "";

  @Override
  public Integer call() throws CommandFailure {
    if (type.isEmpty() || id.isEmpty() || !number.matches("[1-9][0-9]{0,18}")) {
      throw CommandFailure.usage(
          "give a TYPE, an ID and a NUMBER, as `troupe deliveries` shows them: NUMBER of TYPE|ID");
    }
    Map<String, Object> body =
        Map.of(
            "type", Arguments.decoded(type),
            "id", Arguments.decoded(id),
            "number", number);
    String which = "outbox message or timer %s of %s '%s'".formatted(number, type, id);
    confirmation.require("The %s is deleted for good, with its command.".formatted(which));
    ConnectionOptions.of(spec).client().send(Request.post("/deliveries/drop", body));
    try (Printer out = new Printer(spec)) {
      out.done("dropped the " + which);
      out.line(
          "An outbox message that is already on its way, or in a stash, may still take effect.");
    }
    return ExitCode.OK;
  }
}
