package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The sends, timers or calls that a command has counted, and then changes in batches. */
final class ChosenDeliveries {
  private static final int MAX_TARGETS = 100_000;

  /** A request fits into the default of {@code troupe.management.max-body-bytes}. */
  private static final int MAX_BYTES = 60 << 10;

  private final NodeClient client;
  private final List<JsonNode> targets = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private boolean hasMore;
  private boolean hasCalls;

  private ChosenDeliveries(NodeClient client) {
    this.client = client;
  }

  /**
   * Chooses what {@code troupe deliveries} lists, and fails if that is nothing.
   *
   * @param noun for that failure
   */
  static ChosenDeliveries stuck(NodeClient client, DeliveryFilterOptions filter, String noun)
      throws CommandFailure {
    ChosenDeliveries chosen = new ChosenDeliveries(client);
    chosen.hasMore = chosen.list(filter);
    if (chosen.targets.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NO, "no " + noun + " that fails or is overdue fits; nothing is changed");
    }
    return chosen;
  }

  static ChosenDeliveries oneCall(NodeClient client, String persistenceId, String number) {
    ChosenDeliveries chosen = new ChosenDeliveries(client);
    ObjectNode name = JsonNodeFactory.instance.objectNode();
    chosen.targets.add(name.put("persistenceId", persistenceId).put("number", number));
    chosen.counts.put("calls of " + persistenceId, 1);
    return chosen;
  }

  boolean hasCalls() {
    return hasCalls;
  }

  /** Finds the targets, and returns whether it has stopped before the end. */
  private boolean list(DeliveryFilterOptions filter) throws CommandFailure {
    Optional<String> next = Optional.empty();
    do {
      int limit = Math.min(DeliveryFilterOptions.MAX_LIMIT, MAX_TARGETS - targets.size());
      JsonNode page = filter.read(client, "/deliveries", next, limit);
      if (!page.path("silentShards").isEmpty()) {
        throw new CommandFailure(
            ExitCode.NO,
            "the shards %s do not answer; nothing is changed: see `troupe status`"
                .formatted(Json.texts(page.path("silentShards"))));
      }
      for (JsonNode it : page.path("deliveries")) {
        hasCalls |= it.hasNonNull("call");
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
        .map(receiver -> "outbox messages from %s to %s".formatted(owner, typeOf(receiver)))
        .or(() -> Json.text(delivery.path("call")).map(kind -> kind + " calls of " + owner))
        .orElse("timers of " + owner);
  }

  String summary() {
    return String.join(
        ", ",
        counts.entrySet().stream().map(it -> it.getKey() + " (" + it.getValue() + ")").toList());
  }

  private static String typeOf(String persistenceId) {
    return persistenceId.split("\\|", 2)[0];
  }

  /**
   * Sends all to a route, and prints the result. A batch is refused if all in it have ended, so a
   * refusal fails the command only if no batch has changed anything.
   *
   * @param field of the route's answer, which lists those that it has changed
   * @param done such as "dropped"
   */
  void change(String route, String field, String done, Printer out) throws CommandFailure {
    int changed = 0;
    CommandFailure refusal = null;
    for (int from = 0; from < targets.size(); ) {
      int to = endOfBatch(from);
      Request request = Request.post(route, Map.of("deliveries", targets.subList(from, to)));
      try {
        changed += client.send(request).path(field).size();
      } catch (CommandFailure e) {
        if (e.exitCode() != ExitCode.NO) {
          throw new CommandFailure(
              e.exitCode(),
              "%d of %d are %s, and %d were not tried. For the %d between: %s"
                  .formatted(
                      changed,
                      targets.size(),
                      done,
                      targets.size() - to,
                      to - from,
                      e.getMessage()));
        }
        refusal = e;
      }
      from = to;
    }
    if (changed == 0 && refusal != null) {
      throw refusal;
    }
    out.done("%s %d of: %s".formatted(done, changed, summary()));
    if (changed < targets.size()) {
      out.line(
          "The other %d are not %s: %s"
              .formatted(
                  targets.size() - changed,
                  done,
                  refusal == null
                      ? "they wait no more, or are paused calls."
                      : refusal.getMessage()));
    }
    if (hasMore) {
      out.line("More may fit these filters: run the command again.");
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
