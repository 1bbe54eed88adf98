package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code troupe erase TYPE ID}. */
@Command(
    name = "erase",
    mixinStandardHelpOptions = true,
    description = {
      "Remove an entity's events, snapshots, state and id from all disks, for good.",
      "",
      "Backups and exports that exist keep them."
    })
public final class EraseCommand extends JobCommand {
  @Mixin private Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "TYPE", description = "The name of the entity's type.")
  private String type = "";

  @Parameters(index = "1", paramLabel = "ID", description = "The entity's id.")
  private String id = "";

  @Override
  Request request() throws CommandFailure {
    Map<String, String> body = Map.of("type", Arguments.decoded(type), "id", Arguments.decoded(id));
    confirmation.require("All data of %s '%s' is erased for good.".formatted(type, id));
    return Request.post("/erase", body);
  }

  @Override
  String summary() {
    return "erased %s '%s'".formatted(type, id);
  }
}
