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

/** {@code troupe views leave-out VIEW TYPE ID}. */
@Command(
    name = "leave-out",
    mixinStandardHelpOptions = true,
    description = {
      "Open a view without an entity whose rows cannot be made.",
      "",
      "Pages lack the entity's rows until they can be made, which is tried each minute. Exits with"
          + " 1 if the view does not wait for this entity."
    })
public final class LeaveOutCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "VIEW", description = "As `troupe views` shows it.")
  private String view = "";

  @Parameters(index = "1", paramLabel = "TYPE", description = "The entity's type.")
  private String type = "";

  @Parameters(index = "2", paramLabel = "ID", description = "The entity's id.")
  private String id = "";

  @Override
  public Integer call() throws CommandFailure {
    if (view.isEmpty() || type.isEmpty() || id.isEmpty()) {
      throw CommandFailure.usage("give a VIEW, a TYPE and an ID, as `troupe views` shows them");
    }
    Map<String, Object> body =
        Map.of("view", view, "type", Arguments.decoded(type), "id", Arguments.decoded(id));
    String which = "%s '%s'".formatted(type, id);
    confirmation.require("The view %s will be read without the rows of %s.".formatted(view, which));
    ConnectionOptions.of(spec).client().send(Request.post("/views/leave-out", body));
    try (Printer out = new Printer(spec)) {
      out.done("left %s out of the view %s".formatted(which, view));
    }
    return ExitCode.OK;
  }
}
