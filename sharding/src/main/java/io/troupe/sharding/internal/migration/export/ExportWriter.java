package io.troupe.sharding.internal.migration.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.LeftOutEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes records as JSON Lines; {@code docs/migrate/export.md} has the format. */
final class ExportWriter {
  static final String FORMAT = "troupe-export";

  static final int VERSION = 7;

  /** Written below level 8, so that a cluster that is rolled back can read its exports. */
  static final int VERSION_OF_LEVEL_7 = 6;

  static final String END = "end";

  private static final int MAX_REFUSED_IDS = 1_000;
  private static final int MAX_NAMED_IDS = 20;

  private final OutputStream out;
  private final SortedMap<String, String> refused = new TreeMap<>();
  private final Map<LineKind, Long> counts = new EnumMap<>(LineKind.class);
  private final List<String> namedLeftOut = new ArrayList<>();
  private long leftOutOfViews;
  private boolean withChecksums;
  private @Nullable String openHistory;

  /** Writes the first line. */
  ExportWriter(OutputStream out, int version) throws IOException {
    this.out = out;
    write(new JsonLine().text("format", FORMAT).number("version", version));
  }

  private boolean hasRows() {
    return counts.keySet().stream().anyMatch(LineKind::isOfRows);
  }

  /** The parts of one id's history must follow each other. */
  void add(BackupRecord record) throws IOException {
    switch (record.getBodyCase()) {
      case HISTORY -> add(record.getHistory());
      case SNAPSHOT -> write(lineOf(record.getSnapshot()));
      case STATE ->
          write(lineOf(record.getState().getPersistenceId(), record.getState().getState()));
      case REMEMBERED ->
          write(
              begin(LineKind.REMEMBERED)
                  .text("type", record.getRemembered().getType())
                  .text("entityId", record.getRemembered().getEntityId()));
      case RECEIPT ->
          write(RowLines.write(begin(LineKind.KEY), record.getReceipt(), withChecksums));
      case DELIVERY -> {
        Delivery delivery = record.getDelivery();
        write(RowLines.write(begin(RowLines.kindOf(delivery)), delivery, withChecksums));
      }
      default -> throw new IllegalArgumentException("only increments have " + record.getBodyCase());
    }

    openHistory = record.hasHistory() ? record.getHistory().getPersistenceId() : null;
  }

  private void add(History history) throws IOException {
    String id = history.getPersistenceId();
    if (!id.equals(openHistory)) {
      JsonLine line =
          begin(LineKind.HISTORY).text("id", id).number("deletedTo", history.getDeletedTo());
      if (history.hasKeptAfter()) {
        line.number("keptAfter", history.getKeptAfter());
      }
      line.number("highest", history.getHighest());
      write(history.getSkippedTo() > 0 ? line.number("skippedTo", history.getSkippedTo()) : line);
    }
    for (EventRecord event : history.getEventsList()) {
      write(lineOf(id, event));
    }
  }

  private JsonLine lineOf(String id, EventRecord record) {
    Event event = record.getEvent();
    JsonLine line =
        begin(LineKind.EVENT)
            .text("id", id)
            .number("sequenceNr", event.getSequenceNr())
            .number("timestamp", event.getTimestamp())
            .text("offset", Long.toString(record.getOffset()))
            .textUnlessEmpty("writer", record.getWriter())
            .textUnlessEmpty("adapterManifest", event.getManifest())
            .texts("tags", event.getTagsList())
            .verbatim("payload", Payloads.write(event.getEvent(), withChecksums));
    return event.hasMetadata()
        ? line.verbatim("metadata", Payloads.write(event.getMetadata(), withChecksums))
        : line;
  }

  private JsonLine lineOf(SavedSnapshot saved) {
    Snapshot snapshot = saved.getSnapshot();
    JsonLine line =
        begin(LineKind.SNAPSHOT)
            .text("id", saved.getPersistenceId())
            .number("sequenceNr", snapshot.getSequenceNr())
            .number("timestamp", snapshot.getTimestamp())
            .verbatim("payload", Payloads.write(snapshot.getState(), withChecksums));
    if (snapshot.getMendedAt() > 0) {
      line.number("mendedAt", snapshot.getMendedAt());
    }
    if (snapshot.getMendsCount() > 0) {
      line.texts(
          "mends",
          snapshot.getMendsList().stream()
              .map(it -> (it.hasTo() ? "to " + it.getTo() + " " : "") + "at " + it.getAt())
              .toList());
    }
    return snapshot.hasMetadata()
        ? line.verbatim("metadata", Payloads.write(snapshot.getMetadata(), withChecksums))
        : line;
  }

  private JsonLine lineOf(String id, StateRecord state) {
    JsonLine line =
        begin(LineKind.STATE)
            .text("id", id)
            .number("revision", state.getRevision())
            .number("timestamp", state.getTimestamp())
            .textUnlessEmpty("tag", state.getTag());
    return state.hasState()
        ? line.verbatim("payload", Payloads.write(state.getState(), withChecksums))
        : line.verbatim("deleted", "true");
  }

  private JsonLine begin(LineKind kind) {
    counts.merge(kind, 1L, Long::sum);
    return new JsonLine().text("kind", kind.word());
  }

  /** Has the result name an id of which something is left out. */
  void leaveOut(String id, String why) throws IOException {
    refused.put(id, why);
    if (refused.size() > MAX_REFUSED_IDS) {
      throw new IOException(
          "more than %d ids cannot be exported in full, such as %s: %s"
              .formatted(MAX_REFUSED_IDS, JsonLine.shown(id), why));
    }
  }

  /** The file has no line for that decision of an operator, so the result names the entity. */
  void noteLeftOutOfViews(LeftOutEntity entity) {
    if (leftOutOfViews++ < MAX_NAMED_IDS) {
      namedLeftOut.add(JsonLine.shown(entity.getPersistenceId()) + " of " + entity.getViewsList());
    }
  }

  private List<String> warnings() {
    return leftOutOfViews == 0
        ? List.of()
        : List.of(
            ("entities that are left out of views: %d, such as %s. The file does not say so. After"
                    + " an import, repeat `troupe views leave-out VIEW TYPE ID` for each, or those"
                    + " views stay closed, and the entities' writes may fail")
                .formatted(leftOutOfViews, String.join(", ", namedLeftOut)));
  }

  /** Gives each further payload a checksum, which no release before level 8 reads. */
  void addChecksums() {
    withChecksums = true;
  }

  boolean isEmpty() {
    return counts.isEmpty();
  }

  /** Writes the last line, and flushes. */
  Copied end() throws IOException {
    JsonLine line = new JsonLine().text("kind", END);
    for (LineKind kind : LineKind.values()) {
      if (kind == LineKind.CALL ? count(kind) > 0 : hasRows() || !kind.isOfRows()) {
        line.number(kind.plural(), count(kind));
      }
    }
    write(line);
    out.flush();
    return new Copied(
        count(LineKind.HISTORY),
        count(LineKind.EVENT),
        count(LineKind.SNAPSHOT),
        count(LineKind.STATE),
        refused,
        count(LineKind.SEND),
        count(LineKind.TIMER) + count(LineKind.CALL),
        count(LineKind.KEY),
        warnings());
  }

  private long count(LineKind kind) {
    return counts.getOrDefault(kind, 0L);
  }

  private void write(JsonLine line) throws IOException {
    out.write(line.toString().getBytes(UTF_8));
    out.write('\n');
  }
}
