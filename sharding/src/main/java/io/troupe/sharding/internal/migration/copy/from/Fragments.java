package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.EventPages;
import io.troupe.sharding.internal.migration.copy.core.Spool;
import io.troupe.sharding.internal.migration.tables.EventTable.Bounds;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.nio.charset.StandardCharsets;

/** Stages what was read from a source, and refuses what the store would not take. Thread-safe. */
public record Fragments(Spool spool, int maxObjectBytes) {
  /** A command holds at most so many bytes beside an object and its texts. */
  private static final int COMMAND_BYTES = 64;

  void addEvent(String id, EventPages pages, EventRecord record) {
    Event event = record.getEvent();
    if (!event.hasEvent()) {
      throw new RefusedIdException(
          "the row of its event " + event.getSequenceNr() + " has no event of Pekko");
    }
    requireSize(
        "event " + event.getSequenceNr(), id + record.getWriter(), event.getSerializedSize());
    pages.add(record);
  }

  static void addHistory(StagedId.Builder staged, EventPages pages, Bounds bounds) {
    long last = bounds.first() == 0 ? bounds.highest() : bounds.last();
    staged
        .addAllEvents(pages.end())
        .setHistory(
            History.newBuilder()
                .setPersistenceId(staged.getId())
                .setDeletedTo(bounds.first() == 0 ? last : bounds.first() - 1)
                .setHighest(last)
                .setSkippedTo(bounds.highest() > last ? bounds.highest() : 0));
  }

  void addSnapshot(StagedId.Builder staged, Snapshot snapshot) {
    if (!snapshot.hasState()) {
      throw new RefusedIdException("the row of its newest snapshot has no snapshot of Pekko");
    }
    requireSize("snapshot", staged.getId(), snapshot.getSerializedSize());
    SavedSnapshot.Builder saved = SavedSnapshot.newBuilder().setSnapshot(snapshot);
    staged.addSnapshots(
        spool.add(BackupRecord.newBuilder().setSnapshot(saved), snapshot.getSequenceNr()));
  }

  void addState(StagedId.Builder staged, StateRecord state) {
    requireSize("state", staged.getId(), state.getSerializedSize());
    staged.addOthers(
        spool.add(
            BackupRecord.newBuilder().setState(DurableState.newBuilder().setState(state)), 0));
  }

  private void requireSize(String what, String texts, int bytes) {
    if ((long) bytes + texts.getBytes(StandardCharsets.UTF_8).length + COMMAND_BYTES
        > maxObjectBytes) {
      throw new RefusedIdException(
          "its %s has %d bytes: raise troupe.sharding.max-object-bytes".formatted(what, bytes));
    }
  }
}
