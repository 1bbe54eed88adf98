package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.tables.SnapshotTable;
import io.troupe.sharding.internal.proto.store.Snapshot;

/** The table of JDBC's snapshot store, which gets the stored bytes. */
record TableSnapshots(SnapshotTable table, StoredObjects objects) implements Targets.Snapshots {
  @Override
  public long newestNumber(String id) {
    return table.newest(id, Long.MAX_VALUE).map(Snapshot::getSequenceNr).orElse(-1L);
  }

  @Override
  public boolean save(String id, Snapshot snapshot) {
    boolean isNew =
        table
            .newest(id, snapshot.getSequenceNr())
            .filter(theirs -> hasSameBytes(theirs, snapshot) || isOriginal(theirs, snapshot))
            .isEmpty();
    if (isNew) {
      table.save(id, snapshot);
    }
    return isNew;
  }

  private static boolean hasSameBytes(Snapshot theirs, Snapshot ours) {
    return theirs.toBuilder().setTimestamp(ours.getTimestamp()).build().equals(ours);
  }

  /** A snapshot that has moved in as an object may lack fields that its row still has. */
  private boolean isOriginal(Snapshot theirs, Snapshot ours) {
    try {
      return theirs.getSequenceNr() == ours.getSequenceNr()
          && theirs.getTimestamp() == ours.getTimestamp()
          && objects.areSameSerialized(theirs.getState(), ours.getState())
          && objects.areSameSerialized(theirs.getMetadata(), ours.getMetadata());
    } catch (RefusedIdException unreadable) {
      return false;
    }
  }

  @Override
  public boolean deleteAfter(String id, long number) {
    boolean hasLater = newestNumber(id) > number;
    if (hasLater) {
      table.deleteAfter(id, number);
    }
    return hasLater;
  }

  @Override
  public void deleteBefore(String id, long number, long savedSinceMillis) {
    table.deleteBefore(id, number, savedSinceMillis);
  }
}
