package io.troupe.sharding.internal.migration.export;

import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import java.io.IOException;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what {@link ExportWriter} has written, or somebody has edited, and checks all of it. */
public final class ExportReader {
  public static final String NO_TABLES =
      "tables are for reading, and cannot be imported: give the file of an export without --tables";

  private static final Pattern MEND = Pattern.compile("(?:to (\\d{1,18}) )?at (\\d{1,18})");

  /** Leaves room to count on. */
  private static final long MAX_NUMBER = Long.MAX_VALUE / 2;

  /** Room for the escapes in ids and tags. */
  private static final int LINE_OVERHEAD_BYTES = 1 << 20;

  private static final int MAX_LINE_BYTES = 1 << 30;

  private final Lines lines;
  private final int maxObjectBytes;
  private final Map<LineKind, Long> counts = new EnumMap<>(LineKind.class);

  /** The history that events belong to, and its last event so far. */
  private History history = History.getDefaultInstance();

  private long lastNumber;
  private long lastOffset;

  private ExportReader(InputStream in, int maxObjectBytes) {
    this.lines = new Lines(in, Math.min(MAX_LINE_BYTES, 2L * maxObjectBytes + LINE_OVERHEAD_BYTES));
    this.maxObjectBytes = maxObjectBytes;
  }

  /**
   * Passes on each record. They may be used only once this has returned.
   *
   * @throws BadLineException if a line is wrong or missing
   */
  public static void read(InputStream in, int maxObjectBytes, RecordSink sink) throws IOException {
    new ExportReader(in, maxObjectBytes).readAll(sink);
  }

  private void readAll(RecordSink sink) throws IOException {
    readFirst();
    for (Optional<BackupRecord> record = readNext(); record.isPresent(); record = readNext()) {
      sink.add(record.get());
    }
    if (lines.next().isPresent()) {
      throw new BadLineException(lines.number(), "it follows the end: import one file at a time");
    }
  }

  private void readFirst() throws IOException {
    String line = lines.next().orElseThrow(() -> new BadLineException(1, "the file is empty"));
    long version;
    try {
      JsonFields fields = JsonFields.ofLine(line);
      if (TableLines.isLineOfTable(fields)) {
        throw new BadLineException(lines.number(), NO_TABLES);
      } else if (!fields.text("format").equals(ExportWriter.FORMAT)) {
        throw JsonFields.wrong("format", "names another one");
      }
      version = fields.number("version", 1, Integer.MAX_VALUE);
    } catch (IllegalArgumentException e) {
      throw new BadLineException(
          lines.number(), "this is not how an export of Troupe begins: " + e.getMessage());
    }
    if (version > ExportWriter.VERSION) {
      throw new BadLineException(
          lines.number(),
          "version " + version + " is of a later release of Troupe: upgrade this node");
    }
  }

  /** Returns empty for the last line. */
  private Optional<BackupRecord> readNext() throws IOException {
    String line =
        lines
            .next()
            .orElseThrow(() ->
                new BadLineException(
                    lines.number(), "the file ends here, without its last line: it is cut off"));
    try {
      JsonFields fields = JsonFields.ofLine(line);
      String kind = fields.text("kind");
      Optional<BackupRecord> record = Optional.empty();
      if (kind.equals(ExportWriter.END)) {
        endHistory();
        compareCounts(fields);
      } else {
        record = Optional.of(record(kindOf(kind), fields));
      }
      fields.requireNoOthers();
      return record;
    } catch (IllegalArgumentException e) {
      throw new BadLineException(lines.number(), String.valueOf(e.getMessage()));
    }
  }

  private static LineKind kindOf(String word) {
    return Stream.of(LineKind.values())
        .filter(kind -> kind.word().equals(word))
        .findFirst()
        .orElseThrow(() ->
            JsonFields.wrong(
                "kind",
                "must be history, event, snapshot, state, remembered, key, send, timer, call or"
                    + " end"));
  }

  private BackupRecord record(LineKind kind, JsonFields fields) {
    counts.merge(kind, 1L, Long::sum);
    if (kind != LineKind.EVENT) {
      endHistory();
    }
    BackupRecord.Builder builder = BackupRecord.newBuilder();
    BackupRecord record =
        switch (kind) {
          case HISTORY -> builder.setHistory(beginHistory(fields)).build();
          case EVENT -> builder.setHistory(history.toBuilder().addEvents(event(fields))).build();
          case SNAPSHOT -> builder.setSnapshot(snapshot(fields)).build();
          case STATE -> builder.setState(state(fields)).build();
          case REMEMBERED -> builder.setRemembered(remembered(fields)).build();
          case KEY -> builder.setReceipt(RowLines.key(fields)).build();
          case SEND -> builder.setDelivery(RowLines.send(fields)).build();
          case TIMER -> builder.setDelivery(RowLines.timer(fields)).build();
          case CALL -> builder.setDelivery(RowLines.call(fields)).build();
        };
    if (record.getSerializedSize() > maxObjectBytes) {
      throw new IllegalArgumentException(
          "it holds %s bytes: raise troupe.sharding.max-object-bytes"
              .formatted(record.getSerializedSize()));
    }
    return record;
  }

  private History beginHistory(JsonFields fields) {
    boolean skips = fields.has("skippedTo");
    long highest = fields.number("highest", skips ? 0 : 1, MAX_NUMBER);
    History.Builder bounds =
        History.newBuilder()
            .setPersistenceId(id(fields))
            .setHighest(highest)
            .setSkippedTo(skips ? fields.number("skippedTo", highest + 1, MAX_NUMBER) : 0)
            .setDeletedTo(fields.has("deletedTo") ? fields.number("deletedTo", 0, highest) : 0);
    if (fields.has("keptAfter")) {
      if (bounds.getDeletedTo() == 0) {
        throw JsonFields.wrong("keptAfter", "needs a deletedTo above it");
      }
      bounds.setKeptAfter(fields.number("keptAfter", 0, bounds.getDeletedTo() - 1));
    }
    history = bounds.build();
    lastNumber = KeptEvents.goneTo(history);
    lastOffset = 0;
    return history;
  }

  private void endHistory() {
    if (lastNumber < history.getHighest()) {
      throw new IllegalArgumentException(
          "event %d of %s, its highest, is missing before this line"
              .formatted(history.getHighest(), JsonLine.shown(history.getPersistenceId())));
    }
  }

  private EventRecord event(JsonFields fields) {
    String id = id(fields);
    if (!id.equals(history.getPersistenceId()) || lastNumber == history.getHighest()) {
      throw new IllegalArgumentException(
          "the events of "
              + JsonLine.shown(id)
              + " must follow its history line, and end with its highest");
    }
    lastNumber = fields.number("sequenceNr", lastNumber + 1, history.getHighest());
    lastOffset =
        fields.has("offset") ? fields.number("offset", lastOffset, Long.MAX_VALUE) : lastOffset;
    Event.Builder event =
        Event.newBuilder()
            .setSequenceNr(lastNumber)
            .setTimestamp(timestamp(fields))
            .setManifest(fields.text("adapterManifest", ""))
            .setEvent(Payloads.in(fields));
    fields.texts("tags").stream()
        .distinct()
        .forEach(tag -> event.addTags(Names.require("tag", tag)));
    fields.object("metadata").map(Payloads::read).ifPresent(event::setMetadata);
    return EventRecord.newBuilder()
        .setEvent(event)
        .setOffset(lastOffset)
        .setWriter(fields.text("writer", ""))
        .build();
  }

  private static SavedSnapshot snapshot(JsonFields fields) {
    Snapshot.Builder snapshot =
        Snapshot.newBuilder()
            .setSequenceNr(fields.number("sequenceNr", 0, Long.MAX_VALUE))
            .setTimestamp(timestamp(fields))
            .setState(Payloads.in(fields));
    fields.object("metadata").map(Payloads::read).ifPresent(snapshot::setMetadata);
    if (fields.has("mendedAt")) {
      snapshot.setMendedAt(fields.number("mendedAt", 1, snapshot.getSequenceNr()));
    }
    addMends(fields.texts("mends"), snapshot);
    return SavedSnapshot.newBuilder().setPersistenceId(id(fields)).setSnapshot(snapshot).build();
  }

  private static void addMends(List<String> texts, Snapshot.Builder snapshot) {
    long last = 0;
    for (String text : texts) {
      Matcher numbers = MEND.matcher(text);
      if (!numbers.matches()) {
        throw JsonFields.wrong("mends", "must have texts such as \"to 2 at 3\"");
      }
      ListedMend.Builder mend = snapshot.addMendsBuilder().setAt(Long.parseLong(numbers.group(2)));
      Optional.ofNullable(numbers.group(1)).map(Long::parseLong).ifPresent(mend::setTo);
      if (mend.getTo() < last || mend.getAt() < mend.getTo()) {
        throw JsonFields.wrong("mends", "must have its numbers in rising order");
      }
      last = mend.getAt();
    }
    if (!texts.isEmpty() && last != snapshot.getMendedAt()) {
      throw JsonFields.wrong("mends", "must end at mendedAt");
    }
  }

  private static DurableState state(JsonFields fields) {
    StateRecord.Builder state =
        StateRecord.newBuilder()
            .setRevision(fields.number("revision", 1, MAX_NUMBER))
            .setTimestamp(timestamp(fields))
            .setTag(Names.require("tag", fields.text("tag", "")));
    if (!fields.has("deleted")) {
      state.setState(Payloads.in(fields));
    } else if (!fields.verbatim("deleted").equals("true")) {
      throw JsonFields.wrong("deleted", "must be true, or be left out");
    }
    return DurableState.newBuilder().setPersistenceId(id(fields)).setState(state).build();
  }

  private static RememberedEntity remembered(JsonFields fields) {
    String type = fields.text("type");
    String entityId = fields.text("entityId");
    if (type.isEmpty() || entityId.isEmpty()) {
      throw JsonFields.wrong(type.isEmpty() ? "type" : "entityId", "is empty");
    }
    Names.require("entity", type + "|" + entityId);
    return RememberedEntity.newBuilder().setType(type).setEntityId(entityId).build();
  }

  private static String id(JsonFields fields) {
    return Names.require("persistence id", fields.text("id"));
  }

  private static long timestamp(JsonFields fields) {
    return fields.number("timestamp", 0, Long.MAX_VALUE);
  }

  private void compareCounts(JsonFields fields) {
    for (LineKind kind : LineKind.values()) {
      boolean isLeftOut = kind.isOfRows() && !fields.has(kind.plural());
      long said = isLeftOut ? 0 : fields.number(kind.plural(), 0, Long.MAX_VALUE);
      long found = counts.getOrDefault(kind, 0L);
      if (said != found) {
        throw JsonFields.wrong(
            kind.plural(),
            "is %s, but the file has %s: correct it if lines were added or removed on purpose"
                .formatted(said, found));
      }
    }
  }
}
