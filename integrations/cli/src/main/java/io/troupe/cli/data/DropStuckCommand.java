package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code troupe drop-stuck}. */
@Command(
    name = "drop-stuck",
    mixinStandardHelpOptions = true,
    description = {
      "Delete the sends and timers that `troupe deliveries` lists with the same filters.",
      "",
      "Needs a filter. Counts them by type first, and then drops exactly those that it has counted,"
          + " at most 100,000. The sends behind a dropped send go on, and may get stuck in turn."
          + " Exits with 1, and drops nothing, if none fits or a shard does not answer."
    })
public final class DropStuckCommand implements Callable<Integer> {
  private static final int MAX_TARGETS = 100_000;

  /** A request fits into the default of {@code troupe.management.max-body-bytes}. */
  private static final int MAX_BYTES = 60 << 10;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private DeliveryFilterOptions filter = new DeliveryFilterOptions();
  @Mixin private Confirmation confirmation = new Confirmation();

  private final List<JsonNode> targets = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private int dropped;

  @Override
  public Integer call() throws CommandFailure {
    if (filter.isEmpty()) {
      throw CommandFailure.usage(
          "say which to drop, with --type, --receiver, --sender, --kind or --cause");
    }
    NodeClient client = connection.client();
    boolean hasMore = list(client);
    if (targets.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NO, "no send or timer that fails or is overdue fits; nothing is changed");
    }
    confirmation.require(
        "These are deleted for good, with their commands: %s.".formatted(summary()));
    dropAll(client);
    try (Printer out = new Printer(spec)) {
      out.done("dropped %d of: %s".formatted(dropped, summary()));
      if (dropped < targets.size()) {
        out.line("The other %d were not waiting any more.".formatted(targets.size() - dropped));
      }
      if (hasMore) {
        out.line("More may fit these filters: run the command again.");
      }
      out.line("A send that is already on its way, or in a stash, may still take effect.");
    }
    return ExitCode.OK;
  }

  /** Finds the targets, and returns whether it has stopped before the end. */
  private boolean list(NodeClient client) throws CommandFailure {
    Optional<String> next = Optional.empty();
    do {
      int limit = Math.min(DeliveryFilterOptions.MAX_LIMIT, MAX_TARGETS - targets.size());
      JsonNode page = filter.read(client, next, limit);
      if (!page.path("silentShards").isEmpty()) {
        throw new CommandFailure(
            ExitCode.NO,
            "the shards %s do not answer; nothing is changed: see `troupe status`"
                .formatted(Json.texts(page.path("silentShards"))));
      }
      for (JsonNode it : page.path("deliveries")) {
        counts.merge(groupOf(it), 1, Integer::sum);
        targets.add(((ObjectNode) it).retain("persistenceId", "number"));
      }
      next = Json.text(page.path("next"));
    } while (next.isPresent() && targets.size() < MAX_TARGETS);
    return next.isPresent();
  }

  private static String groupOf(JsonNode delivery) {
    String owner = typeOf(delivery.path("persistenceId").asText());
    return Json.text(delivery.path("receiver"))
        .map(receiver -> "sends from %s to %s".formatted(owner, typeOf(receiver)))
        .orElse("timers of " + owner);
  }

  private String summary() {
    return String.join(
        ", ",
        counts.entrySet().stream().map(it -> it.getKey() + " (" + it.getValue() + ")").toList());
  }

  private static String typeOf(String persistenceId) {
    return persistenceId.split("\\|", 2)[0];
  }

  private void dropAll(NodeClient client) throws CommandFailure {
    for (int from = 0; from < targets.size(); ) {
      int to = endOfBatch(from);
      Request request =
          Request.post("/deliveries/drop-many", Map.of("deliveries", targets.subList(from, to)));
      try {
        dropped += client.send(request).path("dropped").size();
      } catch (CommandFailure e) {
        throw new CommandFailure(
            e.exitCode(),
            "%d of %d are dropped, and %d were not tried. For the %d between: %s"
                .formatted(
                    dropped, targets.size(), targets.size() - to, to - from, e.getMessage()));
      }
      from = to;
    }
  }

  private int endOfBatch(int from) {
    int last = Math.min(targets.size(), from + DeliveryFilterOptions.MAX_LIMIT);
    int bytes = 0;
    for (int to = from; to < last; to++) {
      bytes += targets.get(to).toString().getBytes(UTF_8).length + 1;
      if (bytes > MAX_BYTES && to > from) {
        return to;
      }
    }
    return last;
  }
}
