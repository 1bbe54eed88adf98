package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.Json;
import io.troupe.cli.console.Printer;
import java.util.List;

/** Prints what is stored of an entity, one line for each event. */
final class EntityText {
  private EntityText() {}

  static void print(JsonNode entity, Printer out) {
    List<String> next = Json.texts(entity.path("movingTo"));
    out.line(
        "%s: shard %d on %s%s; %s leads"
            .formatted(
                entity.path("persistenceId").asText(),
                entity.path("shard").asInt(),
                String.join(", ", Json.texts(entity.path("nodes"))),
                next.isEmpty() ? "" : ", moving to " + String.join(", ", next),
                Json.text(entity.path("leader")).orElse("no known node")));
    if (entity.hasNonNull("mend")) {
      out.line("repaired: " + mark(entity.path("mend")));
    }
    long last = entity.path("lastSequenceNr").asLong();
    JsonNode events = entity.path("events");
    if (last > 0) {
      out.line("events: %d shown; the last sequence number is %d".formatted(events.size(), last));
    }
    for (JsonNode event : events) {
      List<String> tags = Json.texts(event.path("tags"));
      out.line(stored(event) + (tags.isEmpty() ? "" : "  tags " + tags));
    }
    if (entity.hasNonNull("next")) {
      out.line("more with --from " + entity.path("next").asLong());
    }
    if (entity.hasNonNull("snapshot")) {
      out.line("newest snapshot:");
      out.line(stored(entity.path("snapshot")));
    }
    if (entity.hasNonNull("state")) {
      JsonNode state = entity.path("state");
      out.line("state, at revision " + state.path("revision").asLong() + ":");
      out.line("  " + value(state.path("payload")));
    }
    JsonNode deliveries = entity.path("deliveries");
    if (!deliveries.isEmpty()) {
      boolean hasMore = entity.path("moreDeliveries").asBoolean();
      out.line(
          "outbox messages and timers that wait: %d shown%s"
              .formatted(deliveries.size(), hasMore ? "; more with a higher --limit" : ""));
      deliveries.forEach(delivery -> printDelivery(delivery, "", out));
    }
  }

  /** Returns the mark of a mended entity in words. */
  static String mark(JsonNode mend) {
    long sequenceNr = mend.path("sequenceNr").asLong();
    return Json.text(mend.path("request")).orElse("in another store")
        + (sequenceNr > 0 ? "; its state is based on the repair at event " + sequenceNr : "");
  }

  /**
   * Prints a send or a timer.
   *
   * @param owner stands after the number
   */
  static void printDelivery(JsonNode delivery, String owner, Printer out) {
    out.line(
        "  %s%s: %s, due %s"
            .formatted(
                delivery.path("number").asText(),
                owner,
                nameOf(delivery),
                delivery.path("due").asText()));
    out.line("    command: " + value(delivery.path("payload")));
    if (delivery.hasNonNull("key")) {
      out.line("    key: " + delivery.path("key").asText());
    }
    int failures = delivery.path("failures").asInt();
    if (failures > 0) {
      out.line(
          "    failures: %d; next attempt %s"
              .formatted(failures, delivery.path("nextAttempt").asText()));
      out.line("    last failure: " + delivery.path("lastFailure").asText());
    }
  }

  private static String nameOf(JsonNode delivery) {
    String timer = delivery.path("timer").asText();
    if (delivery.hasNonNull("call")) {
      return "call %s '%s'".formatted(delivery.path("call").asText(), timer);
    }
    return delivery.hasNonNull("timer")
        ? "timer '" + timer + "'"
        : "outbox message to " + delivery.path("receiver").asText();
  }

  private static String stored(JsonNode item) {
    return "%6d  %-24s  %s"
        .formatted(
            item.path("sequenceNr").asLong(),
            item.path("timestamp").asText(),
            value(item.path("payload")));
  }

  private static String value(JsonNode payload) {
    if (payload.hasNonNull("text")) {
      return payload.path("text").asText() + (payload.path("truncated").asBoolean() ? " ..." : "");
    }
    return "(%d bytes of serializer %d, manifest '%s': %s)"
        .formatted(
            payload.path("bytes").asLong(),
            payload.path("serializerId").asInt(),
            payload.path("manifest").asText(""),
            payload.path("problem").asText("no value"));
  }
}
