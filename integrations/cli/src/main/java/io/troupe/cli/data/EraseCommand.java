package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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

  @Option(
      names = "--persistence-id",
      paramLabel = "ID",
      description = "In place of TYPE|ID. Repeat it to name the entity's own and its children's.")
  private List<String> persistenceIds = new ArrayList<>();

  @Option(names = "--not-persistent", description = "The entity has no persistence id.")
  private boolean isNotPersistent;

  @Override
  Request request() throws CommandFailure {
    if (isNotPersistent && !persistenceIds.isEmpty()) {
      throw CommandFailure.usage("give either --not-persistent or --persistence-id");
    }
    Map<String, Object> body =
        new HashMap<>(Map.of("type", Arguments.decoded(type), "id", Arguments.decoded(id)));
    for (String persistenceId : persistenceIds) {
      Arguments.decoded(persistenceId);
    }
    if (isNotPersistent || !persistenceIds.isEmpty()) {
      body.put("persistenceIds", persistenceIds);
    }
    String others = persistenceIds.isEmpty() ? "" : ", under " + persistenceIds + ",";
    confirmation.require("All data of %s '%s'%s is erased for good.".formatted(type, id, others));
    return Request.post("/erase", body);
  }

  @Override
  String summary() {
    return "erased %s '%s'".formatted(type, id);
  }
}
