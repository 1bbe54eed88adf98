package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.troupe.cli.client.Answer;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe entity TYPE ID}. */
@Command(
    name = "entity",
    mixinStandardHelpOptions = true,
    description = {
      "Show where an entity lives, and its events, newest snapshot, state, outbox messages and"
          + " timers.",
      "",
      "It does not start the entity. Exits with 1 if nothing is stored. Write -- before a TYPE and"
          + " an ID if one begins with a dash."
    })
public final class EntityCommand implements Callable<Integer> {
  private static final int MAX_LIMIT = 10_000;
  private static final int PAGE = 100;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TYPE",
      description = "The name of the entity's type.")
  private @Nullable String type;

  @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "The entity's id.")
  private @Nullable String id;

  @Option(
      names = "--persistence-id",
      paramLabel = "ID",
      description = "In place of TYPE and ID, for a persistence id that is not TYPE|ID.")
  private @Nullable String persistenceId;

  @Option(
      names = "--from",
      paramLabel = "NUMBER",
      description = "The sequence number of the first event. Default: show the last ones.")
  private @Nullable Long from;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "50",
      description =
          "Show at most so many events, and so many outbox messages and timers. Default:"
              + " ${DEFAULT-VALUE}.")
  private int limit;

  @Option(names = "--json", description = "Print JSON, with the fields of each event and state.")
  private boolean isJson;

  @Override
  public Integer call() throws CommandFailure {
    if (limit < 1 || limit > MAX_LIMIT || (from != null && from < 1)) {
      throw CommandFailure.usage("--from begins at 1, and --limit lies between 1 and " + MAX_LIMIT);
    }
    String query = query() + (isJson ? "&json=true" : "");
    NodeClient client = connection.client();
    ObjectNode entity = JsonNodeFactory.instance.objectNode();
    client
        .send(Request.get("/entity?" + query))
        .properties()
        .forEach(it -> entity.set(it.getKey(), it.getValue()));
    if (!entity.hasNonNull("lastSequenceNr")) {
      print(entity);
      throw new CommandFailure(ExitCode.NO, "its shard does not answer: see `troupe status`");
    }
    long last = entity.path("lastSequenceNr").asLong();
    readEvents(client, query, from != null ? from : Math.max(1, last - limit + 1), entity);
    JsonNode snapshots = client.send(Request.get("/entity/snapshots?limit=1&" + query));
    entity.set("snapshot", snapshots.path("snapshots").get(0));
    Request state = Request.get("/entity/state?" + query);
    Answer answer = client.answerTo(state);
    entity.set("state", answer.status() == 404 ? null : answer.orFail(state));
    readDeliveries(client, query, entity);
    print(entity);
    if (last == 0
        && entity.path("deliveries").isEmpty()
        && !entity.hasNonNull("snapshot")
        && !entity.hasNonNull("state")) {
      throw new CommandFailure(
          ExitCode.NO,
          "nothing is stored under the persistence id '%s'. If the entity has another one, give --persistence-id"
              .formatted(entity.path("persistenceId").asText()));
    }
    return ExitCode.OK;
  }

  private void print(JsonNode entity) {
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        for (String form : List.of("json", "fields")) {
          for (JsonNode payload : entity.findParents(form)) {
            ((ObjectNode) payload).putRawValue(form, new RawValue(payload.path(form).asText()));
          }
        }
        out.json(entity);
      } else {
        EntityText.print(entity, out);
      }
    }
  }

  private String query() throws CommandFailure {
    if (persistenceId != null && type == null) {
      return "persistence-id=" + Request.encoded(Arguments.decoded(persistenceId));
    } else if (persistenceId != null || type == null || id == null) {
      throw CommandFailure.usage("give TYPE and ID, or --persistence-id");
    }
    return "type=%s&id=%s"
        .formatted(
            Request.encoded(Arguments.decoded(type)), Request.encoded(Arguments.decoded(id)));
  }

  /** Adds {@code events}, and as {@code next} the number of the first one that is left out. */
  private void readEvents(NodeClient client, String query, long first, ObjectNode entity)
      throws CommandFailure {
    ArrayNode events = entity.putArray("events");
    long next = first;
    while (next > 0 && events.size() < limit) {
      int count = Math.min(PAGE, limit - events.size());
      JsonNode page =
          client.send(
              Request.get("/entity/events?from=%s&limit=%s&%s".formatted(next, count, query)));
      page.path("events").forEach(events::add);
      long following = page.path("next").asLong();
      next = following > next ? following : 0;
    }
    entity.put("next", next > 0 ? Long.valueOf(next) : null);
  }

  /** Adds {@code deliveries}, and as {@code moreDeliveries} whether any are left out. */
  private void readDeliveries(NodeClient client, String query, ObjectNode entity)
      throws CommandFailure {
    ArrayNode deliveries = entity.putArray("deliveries");
    String start = "";
    boolean hasMore = true;
    while (hasMore && deliveries.size() < limit) {
      int count = Math.min(PAGE, limit - deliveries.size());
      Request request =
          Request.get("/entity/deliveries?limit=%s%s&%s".formatted(count, start, query));
      JsonNode page = client.send(request);
      page.path("deliveries").forEach(deliveries::add);
      hasMore = page.hasNonNull("next") && !page.path("deliveries").isEmpty();
      start = "&from=" + Request.encoded(page.path("next").asText());
    }
    entity.put("moreDeliveries", hasMore);
  }
}
