package io.troupe.sharding.internal.data.copy.to;

import io.troupe.sharding.internal.data.copy.core.Entity;
import io.troupe.sharding.internal.data.tables.SnapshotTable;
import io.troupe.sharding.internal.proto.store.Snapshot;

/** The table of JDBC's snapshot store, which gets the stored bytes. */
record TableSnapshots(SnapshotTable table) implements Targets.Snapshots {
  @Override
  public long newestNumber(String id) {
    return table.newest(id, Long.MAX_VALUE).map(Snapshot::getSequenceNr).orElse(-1L);
  }

  @Override
  public boolean save(String id, Snapshot snapshot) {
    boolean isNew =
        table
            .newest(id, snapshot.getSequenceNr())
            .map(theirs -> theirs.toBuilder().setTimestamp(snapshot.getTimestamp()).build())
            .filter(snapshot::equals)
            .isEmpty();
    if (isNew) {
      table.save(id, snapshot);
    }
    return isNew;
  }

  @Override
  public boolean deleteLater(Entity entity) {
    boolean hasLater = newestNumber(entity.id()) > entity.newestSnapshot();
    if (hasLater) {
      table.deleteAfter(entity.id(), entity.newestSnapshot());
    }
    return hasLater;
  }
}
