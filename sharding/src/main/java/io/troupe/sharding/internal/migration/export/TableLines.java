package io.troupe.sharding.internal.migration.export;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.ExportedTables;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.backup.saved.SavedRecoveries;
import io.troupe.sharding.internal.base.StateText;
import io.troupe.sharding.internal.base.json.HiddenFields;
import io.troupe.sharding.internal.base.json.JsonForms;
import io.troupe.sharding.internal.base.json.JsonText;
import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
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

  /**
   * @param field "event" or "state"
   */
  private record Place(String id, String field, long sequenceNr) {}

  private final TableFiles files;
  private final JsonForms json;
  private final PayloadCodec payloads;
  private final List<String> warnings = new ArrayList<>();
  private long events;
  private long states;
  private long gaps;
  private final Notice truncated =
      new Notice("histories that lack their first events", "sums over their events are too low");
  private final Notice texts =
      new Notice(
          "values that have only a text, which may leave out a field",
          "values that differ may have equal lines");

  /** Counts lines that are right, but may mislead, and keeps the first id. */
  private static final class Notice {
    private final String what;
    private final String effect;
    private long count;
    private String first = "";

    private Notice(String what, String effect) {
      this.what = what;
      this.effect = effect;
    }

    private void add(String id) {
      first = count++ == 0 ? id : first;
    }

    private Stream<String> warning() {
      return count == 0
          ? Stream.empty()
          : Stream.of(
              "%s: %d, such as %s; %s. %s lists them"
                  .formatted(what, count, JsonLine.shown(first), effect, TableFiles.CAVEATS));
    }
  }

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
    String isTakenBack = isTakenBack(event.getSequenceNr(), newest);
    if (isTakenBack.equals("null")) {
      addCaveat(id, "mayBeTakenBack", event.getSequenceNr());
    }
    JsonLine line =
        begin(id, event.getSequenceNr())
            .text("time", timeOf(event.getTimestamp()))
            .texts("tags", event.getTagsList())
            .verbatim("takenBack", isTakenBack);
    Place place = new Place(id, "event", event.getSequenceNr());
    withValue(line, place, () -> payloads.deserialize(event.getEvent()));
    files.add(EntityTypes.of(id), "events", line);
    events++;
  }

  /** Notes that the events of an id up to a sequence number are not stored. */
  void addMissingEvents(String id, long to) throws IOException {
    truncated.add(id);
    addCaveat(id, "deletedEvents", to);
  }

  private void addCaveat(String id, String caveat, long sequenceNr) throws IOException {
    files.addCaveat(begin(id, sequenceNr).text("caveat", caveat));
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
    long number =
        entity.hasHistory()
            ? Math.max(entity.highest(), entity.snapshotNumber())
            : entity.state().getRevision();
    Place place = new Place(entity.id(), "state", number);
    JsonLine line = begin(entity.id(), number);
    if (recovery.isPresent()) {
      withValue(line, place, () -> recovery.get().join().state());
    } else if (entity.hasHistory()) {
      withGap(line, place, SavedRecoveries.NO_BEHAVIOR);
    } else {
      withValue(line, place, () -> payloads.deserialize(entity.state().getState()));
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

  private JsonLine withValue(JsonLine line, Place place, Supplier<@Nullable Object> source)
      throws IOException {
    Object value;
    String shown;
    boolean mayLackField;
    try {
      value = source.get();
      Optional<String> own = value == null ? Optional.of("null") : json.of(value, MAX_CHARACTERS);
      shown = own.isPresent() ? own.get() : textOf(Objects.requireNonNull(value));
      mayLackField = own.isEmpty() && mayLackField(Objects.requireNonNull(value));
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      return withGap(line, place, FailedRecovery.describe(Stages.causeOf(e)));
    }
    if (mayLackField) {
      texts.add(place.id());
      addCaveat(place.id(), place.field() + "TextOnly", place.sequenceNr());
    }
    return line.verbatim(
            "class", value == null ? "null" : JsonText.quoted(classOf(value).getSimpleName()))
        .verbatim(place.field(), shown)
        .verbatim(GAP, "null");
  }

  /** A constant with a body has a class without a name. */
  private static Class<?> classOf(Object value) {
    return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
  }

  private static boolean mayLackField(Object value) {
    return !(value instanceof byte[]) && HiddenFields.areIn(value);
  }

  private static String textOf(Object value) throws IOException, ReflectiveOperationException {
    JsonText text = new JsonText(MAX_CHARACTERS);
    text.write(
        JsonText.quoted(
            value instanceof byte[] bytes
                ? Base64.getEncoder().encodeToString(bytes)
                : StateText.whole(value)));
    return text.toString();
  }

  private JsonLine withGap(JsonLine line, Place place, String why) throws IOException {
    addCaveat(place.id(), place.field() + "Gap", place.sequenceNr());
    if (gaps++ < MAX_WARNINGS) {
      warnings.add(
          "a gap among the %ss, at %s: %s"
              .formatted(place.field(), JsonLine.shown(place.id()), why));
    }
    return line.verbatim("class", "null").verbatim(place.field(), "null").text(GAP, why);
  }

  ExportedTables counts() {
    return new ExportedTables(
        events,
        states,
        gaps,
        Stream.of(warnings.stream(), truncated.warning(), texts.warning())
            .flatMap(it -> it)
            .toList());
  }
}
