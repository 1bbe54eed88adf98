package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.migration.export.RecordSink;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;

/**
 * Keeps all that is to be copied in temporary files, so that nothing is written before all was
 * read. As a {@link RecordSink}, it takes the records of a file or of the store, in any order.
 */
public final class Staging implements RecordSink, Closeable {
  /** An offset of the class {@link TimeBasedUUID} counts ticks of 100 ns, from the year 1582. */
  private static final long TICKS_IN_MILLI = 10_000;

  private static final long TICKS_BEFORE_1970 = 0x01b21dd213814000L;

  private final Destination destination;
  private final Path directory;
  private final Spool spool;
  private final StagedIds ids;

  /** The events of the history that is being added. */
  private EventPages events;

  private volatile boolean isOrderedByTime;

  public Staging(Destination destination, ScratchSpace scratch) throws IOException {
    this.destination = destination;
    this.directory = scratch.newDirectory("troupe-copy-");
    this.spool = new Spool(directory);
    this.ids = newIds();
    this.events = new EventPages(spool);
  }

  @Override
  public void add(BackupRecord record) {
    if (!destination.takes(record)) {
      return;
    }
    StagedId.Builder fragment = StagedId.newBuilder().setId(Scope.idOf(record));
    if (record.hasHistory()) {
      History history = record.getHistory();
      history.getEventsList().forEach(events::add);
      if (Math.max(events.last(), KeptEvents.goneTo(history)) == history.getHighest()) {
        ids.add(fragment.setHistory(history.toBuilder().clearEvents()).addAllEvents(events.end()));
        events = new EventPages(spool);
      }
    } else if (record.hasSnapshot()) {
      long number = record.getSnapshot().getSnapshot().getSequenceNr();
      ids.add(fragment.addSnapshots(spool.add(record.toBuilder(), number)));
    } else {
      ids.add(fragment.addOthers(spool.add(record.toBuilder(), 0)));
    }
  }

  /** Adds a tag and the order that a scan has found for an event. */
  public void addPlace(String id, long number, String tag, Offset offset) {
    long order =
        switch (offset) {
          case Sequence it -> it.value();
          case TimeBasedUUID it -> it.value().timestamp() - TICKS_BEFORE_1970;
          default -> 0;
        };
    StagedId.Builder row = StagedId.newBuilder().setId(id).addRowNumbers(number).addRowTags(tag);
    ids.add(row.addRowOrders(Math.max(0, order)));
  }

  /** Has the time of an event without an offset stand for one, in ticks of 100 ns. */
  public void orderByTime() {
    isOrderedByTime = true;
  }

  long orderOf(EventRecord event) {
    return isOrderedByTime && event.getOffset() == 0
        ? event.getEvent().getTimestamp() * TICKS_IN_MILLI
        : event.getOffset();
  }

  /** Returns whether nothing was staged. */
  public boolean isEmpty() {
    return ids.isEmpty();
  }

  /** Returns the directory of the temporary files. Others must delete theirs before the close. */
  public Path directory() {
    return directory;
  }

  public Spool spool() {
    return spool;
  }

  /** Returns what was staged. */
  public StagedIds ids() {
    return ids;
  }

  /** Returns an empty collection, which the caller closes. */
  public StagedIds newIds() {
    return new StagedIds(directory, spool);
  }

  @Override
  public void close() throws IOException {
    try (spool;
        ids) {
      Files.deleteIfExists(directory);
    }
  }
}
