package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.EventPages;
import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.core.Spool;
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
record Fragments(Spool spool, int maxObjectBytes) {
  /** A command holds at most so many bytes beside an object and its texts. */
  private static final int COMMAND_BYTES = 64;

  static History.Builder history(String id, long deletedTo, long highest) {
    return History.newBuilder().setPersistenceId(id).setDeletedTo(deletedTo).setHighest(highest);
  }

  void addEvent(String id, EventPages pages, EventRecord record) {
    Event event = record.getEvent();
    requireSize(
        "event " + event.getSequenceNr(), id + record.getWriter(), event.getSerializedSize());
    pages.add(record);
  }

  /**
   * @param first the number of the id's first event that is not deleted; 0 if there is none
   */
  static void addHistory(StagedId.Builder staged, EventPages pages, long first, long highest) {
    if (first != 0 && pages.last() != highest) {
      throw new RefusedIdException("its events end before its highest number, which is " + highest);
    }
    staged.addAllEvents(pages.end());
    staged.setHistory(history(staged.getId(), first == 0 ? highest : first - 1, highest));
  }

  void addSnapshot(StagedId.Builder staged, Snapshot snapshot) {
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
