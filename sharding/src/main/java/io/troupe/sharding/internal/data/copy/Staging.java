package io.troupe.sharding.internal.data.copy;

import io.troupe.sharding.internal.data.export.RecordSink;
import io.troupe.sharding.internal.data.export.Scope;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.export.StagedRecord;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps all that is to be copied in temporary files, so that nothing is written before all was
 * read. It gives back the events in the order of their offsets, and the rest id by id.
 */
final class Staging implements RecordSink, Closeable {
  private static final int MEMORY_BYTES = 16 << 20;

  private final Destination destination;
  private final Refusals refusals;
  private final Path directory = Files.createTempDirectory("troupe-copy-");
  private final DiskSorter events = new DiskSorter(directory, MEMORY_BYTES);
  private final DiskSorter others = new DiskSorter(directory, MEMORY_BYTES);
  private long eventCount;
  private long otherCount;

  /** Of the history that is being added; 0 before its first event. */
  private long previous;

  private long replayed;
  private @Nullable SavedSnapshot lastSnapshot;

  Staging(Destination destination, Refusals refusals) throws IOException {
    this.destination = destination;
    this.refusals = refusals;
  }

  @Override
  public void add(BackupRecord record) throws IOException {
    if (!destination.takes(record)) {
      return;
    } else if (record.hasHistory()) {
      addHistory(record);
    } else if (record.hasSnapshot()) {
      addSnapshot(record.getSnapshot());
    } else {
      addOther(StagedRecord.newBuilder().setRecord(record));
    }
  }

  /** A shard at level 1 keeps several snapshots with one number, of which the last counts. */
  private void addSnapshot(SavedSnapshot next) throws IOException {
    if (lastSnapshot != null
        && !(lastSnapshot.getPersistenceId().equals(next.getPersistenceId())
            && lastSnapshot.getSnapshot().getSequenceNr() == next.getSnapshot().getSequenceNr())) {
      flush();
    }
    lastSnapshot = next;
  }

  /** Call it after the last record. */
  void flush() throws IOException {
    if (lastSnapshot != null) {
      addOther(
          StagedRecord.newBuilder().setRecord(BackupRecord.newBuilder().setSnapshot(lastSnapshot)));
      lastSnapshot = null;
    }
  }

  private void addHistory(BackupRecord record) throws IOException {
    History bare = record.getHistory().toBuilder().clearEvents().build();
    previous = Math.max(previous, bare.getDeletedTo());
    for (EventRecord event : record.getHistory().getEventsList()) {
      addEvent(bare, event);
    }
    if (previous == bare.getHighest()) {
      addOther(staged(bare.toBuilder()).setReplayedEvents(replayed));
      previous = 0;
      replayed = 0;
    }
  }

  private void addEvent(History bare, EventRecord event) throws IOException {
    String id = bare.getPersistenceId();
    refusals.unlessRefused(id, () -> replayed += destination.wouldReplay(id, event) ? 1 : 0);
    History.Builder one = bare.toBuilder().addEvents(event.toBuilder().setPrevious(previous));
    store(events, event.getOffset(), staged(one));
    previous = event.getEvent().getSequenceNr();
    eventCount++;
  }

  private void addOther(StagedRecord.Builder other) throws IOException {
    store(others, Scope.idOf(other.getRecord()).hashCode(), other);
    otherCount++;
  }

  private static StagedRecord.Builder staged(History.Builder history) {
    return StagedRecord.newBuilder().setRecord(BackupRecord.newBuilder().setHistory(history));
  }

  private void store(DiskSorter sorter, long key, StagedRecord.Builder record) throws IOException {
    try {
      sorter.add(key, record.build().toByteArray());
    } catch (IOException e) {
      throw new IOException(
          "cannot write to "
              + directory.getParent()
              + " (java.io.tmpdir), which needs room for twice the data: "
              + e.getMessage(),
          e);
    }
  }

  /** Returns the directory of the temporary files. Others must delete theirs before the close. */
  Path directory() {
    return directory;
  }

  long eventCount() {
    return eventCount;
  }

  long otherCount() {
    return otherCount;
  }

  /** Gives histories of one event each, which names the one before it. */
  void drainEvents(Consumer<History> visitor) throws IOException {
    events.drain(
        (offset, value) -> visitor.accept(StagedRecord.parseFrom(value).getRecord().getHistory()));
  }

  /** Gives each record with a hash of its id, by which they are sorted. */
  void drainOthers(ObjLongConsumer<StagedRecord> visitor) throws IOException {
    others.drain((hash, value) -> visitor.accept(StagedRecord.parseFrom(value), hash));
  }

  @Override
  public void close() throws IOException {
    try (events;
        others) {
      Files.deleteIfExists(directory);
    }
  }
}
