package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.tables.SnapshotTable;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.store.Snapshot;

/** The tables of snapshot stores, which get the stored bytes. */
record TableSnapshots(TablesOfKind<SnapshotTable> tables, StoredObjects objects)
    implements Targets.Snapshots {
  @Override
  public long newestNumber(String id) {
    return tables.reading(id).newest(id, Long.MAX_VALUE).map(Snapshot::getSequenceNr).orElse(-1L);
  }

  @Override
  public boolean save(String id, Snapshot snapshot) {
    boolean isNew =
        tables
            .reading(id)
            .newest(id, snapshot.getSequenceNr())
            .filter(theirs -> hasSameBytes(theirs, snapshot) || isOriginal(theirs, snapshot))
            .isEmpty();
    if (isNew) {
      tables.writing(id).save(id, snapshot);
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
      tables.reading(id).deleteAfter(id, number);
    }
    return hasLater;
  }

  @Override
  public void deleteBefore(String id, long number, long savedSinceMillis) {
    tables.reading(id).deleteBefore(id, number, savedSinceMillis);
  }
}
