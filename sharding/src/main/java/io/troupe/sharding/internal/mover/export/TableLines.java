package io.troupe.sharding.internal.mover.export;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.ExportedTables;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.backup.saved.SavedRecoveries;
import io.troupe.sharding.internal.common.StateText;
import io.troupe.sharding.internal.common.json.JsonForms;
import io.troupe.sharding.internal.common.json.JsonText;
import io.troupe.sharding.internal.pekko.FailedRecovery;
import io.troupe.sharding.internal.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Writes events and states as lines of tables, and counts the gaps; {@code
 * docs/operate/browsing.md} has the format. Runs users' code.
 */
final class TableLines {
  private static final String GAP = "gap";

  /** A line then stays below the 16 MiB that DuckDB reads by default. */
  private static final int MAX_CHARACTERS = 4 << 20;

  private static final int MAX_WARNINGS = 10;

  private final TableFiles files;
  private final JsonForms json;
  private final PayloadCodec payloads;
  private final List<String> warnings = new ArrayList<>();
  private long events;
  private long states;
  private long gaps;

  TableLines(ActorSystem<?> system, TableFiles files) {
    this.files = files;
    this.json = new JsonForms(system);
    this.payloads = new PayloadCodec(system.classicSystem());
  }

  /** No line of a plain export has both fields. */
  static boolean isLineOfTable(JsonFields line) {
    return line.has("type") && line.has("sequenceNr");
  }

  static String entityIdOf(String id) {
    return EntityTypes.of(id).isEmpty() ? id : id.substring(id.indexOf('|') + 1);
  }

  /**
   * @param newest the entity's newest snapshot, which lists its mends
   */
  void addEvent(String id, Event event, Snapshot newest) throws IOException {
    JsonLine line =
        begin(id, event.getSequenceNr())
            .text("time", timeOf(event.getTimestamp()))
            .texts("tags", event.getTagsList())
            .verbatim("takenBack", isTakenBack(event.getSequenceNr(), newest));
    files.add(
        EntityTypes.of(id),
        "events",
        withValue(line, id, "event", () -> payloads.deserialize(event.getEvent())));
    events++;
  }

  /** All times have milliseconds, so that they sort as texts and a reader finds one format. */
  private static String timeOf(long millis) {
    String time = Instant.ofEpochMilli(millis).toString();
    return millis % 1000 == 0 ? time.replace("Z", ".000Z") : time;
  }

  /** Returns JSON's null if an old mend does not tell. */
  private static String isTakenBack(long event, Snapshot newest) {
    if (event > newest.getMendedAt()) {
      return "false";
    }
    return newest.getMendsList().stream()
        .filter(mend -> event <= mend.getAt())
        .findFirst()
        .filter(ListedMend::hasTo)
        .map(mend -> Boolean.toString(event > mend.getTo()))
        .orElse("null");
  }

  /**
   * @param recovery has ended; empty if this node lacks the entity's behavior
   */
  void addState(SavedEntity entity, Optional<CompletableFuture<Recovered>> recovery)
      throws IOException {
    JsonLine line =
        begin(entity.id(), entity.hasHistory() ? entity.highest() : entity.state().getRevision());
    if (recovery.isPresent()) {
      withValue(line, entity.id(), "state", () -> recovery.get().join().state());
    } else if (entity.hasHistory()) {
      withGap(line, entity.id(), "state", SavedRecoveries.NO_BEHAVIOR);
    } else {
      withValue(line, entity.id(), "state", () -> payloads.deserialize(entity.state().getState()));
    }
    files.add(EntityTypes.of(entity.id()), "states", line);
    states++;
  }

  private static JsonLine begin(String id, long sequenceNr) {
    return new JsonLine()
        .text("type", EntityTypes.of(id))
        .text("id", entityIdOf(id))
        .number("sequenceNr", sequenceNr);
  }

  private JsonLine withValue(
      JsonLine line, String id, String field, Supplier<@Nullable Object> source) {
    try {
      Object value = source.get();
      String shown = value == null ? "null" : jsonOrText(value);
      return line.verbatim(
              "class", value == null ? "null" : JsonText.quoted(value.getClass().getSimpleName()))
          .verbatim(field, shown)
          .verbatim(GAP, "null");
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      return withGap(line, id, field, FailedRecovery.describe(Stages.causeOf(e)));
    }
  }

  private String jsonOrText(Object value) throws IOException, ReflectiveOperationException {
    Optional<String> own = json.of(value, MAX_CHARACTERS);
    if (own.isPresent()) {
      return own.get();
    }
    JsonText text = new JsonText(MAX_CHARACTERS);
    text.write(
        JsonText.quoted(
            value instanceof byte[] bytes
                ? Base64.getEncoder().encodeToString(bytes)
                : StateText.orThrow(value)));
    return text.toString();
  }

  private JsonLine withGap(JsonLine line, String id, String field, String why) {
    if (gaps++ < MAX_WARNINGS) {
      warnings.add("a gap among the %ss, at %s: %s".formatted(field, JsonLine.shown(id), why));
    }
    return line.verbatim("class", "null").verbatim(field, "null").text(GAP, why);
  }

  ExportedTables counts() {
    return new ExportedTables(events, states, gaps, warnings);
  }
}
