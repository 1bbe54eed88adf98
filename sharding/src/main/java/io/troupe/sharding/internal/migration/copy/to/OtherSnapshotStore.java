package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.base.pekko.SnapshotClient;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;

/** The snapshot store of another plugin, as the destination of a copy. */
record OtherSnapshotStore(SnapshotClient store, StoredObjects objects)
    implements Targets.Snapshots {
  OtherSnapshotStore(ActorSystem system, String pluginId, StoredObjects objects) {
    this(new SnapshotClient(system, pluginId, OtherPlugins.TIMEOUT), objects);
  }

  @Override
  public long newestNumber(String id) {
    return newest(id, Long.MAX_VALUE).map(SnapshotMetadata::sequenceNr).orElse(-1L);
  }

  private Optional<SnapshotMetadata> newest(String id, long upTo) {
    return Blocking.await(store.newest(id, upTo)).map(SelectedSnapshot::metadata);
  }

  private Optional<SnapshotMetadata> later(String id, long number) {
    return newest(id, Long.MAX_VALUE).filter(there -> there.sequenceNr() > number);
  }

  @Override
  public void check(Entity entity) {
    entity.snapshots().forEach(snapshot -> objects.payload(nameOf(snapshot), snapshot.getState()));
  }

  private static String nameOf(Snapshot snapshot) {
    return "snapshot " + snapshot.getSequenceNr();
  }

  /** An actor may have replaced its snapshot after an earlier copy. */
  @Override
  public boolean save(String id, Snapshot snapshot) {
    long number = snapshot.getSequenceNr();
    String what = nameOf(snapshot);
    Object state = objects.payload(what, snapshot.getState());
    if (Blocking.await(store.load(id, number))
        .filter(it -> objects.areSame(it, state))
        .isPresent()) {
      return false;
    }
    SnapshotMetadata metadata = new SnapshotMetadata(id, number, snapshot.getTimestamp());
    Blocking.await(
        store.save(
            snapshot.hasMetadata()
                ? metadata.withMetadata(objects.payload(what, snapshot.getMetadata()))
                : metadata,
            state));
    if (Blocking.await(store.load(id, number)).isEmpty()) {
      throw new RefusedIdException("the snapshot store does not return its " + what);
    }
    return true;
  }

  @Override
  public boolean deleteAfter(String id, long number) {
    SnapshotMetadata deleted = null;
    for (Optional<SnapshotMetadata> next = later(id, number);
        next.isPresent();
        next = later(id, number)) {
      if (next.get().equals(deleted)) {
        throw new RefusedIdException(
            "the snapshot store does not delete its snapshot " + next.get().sequenceNr());
      }
      deleted = next.get();
      Blocking.await(store.delete(deleted));
    }
    return deleted != null;
  }

  /** Deletes one after the other, as some plugins ignore the lower bounds of criteria. */
  @Override
  public void deleteBefore(String id, long number, long savedSinceMillis) {
    for (Optional<SnapshotMetadata> next = earlier(id, number);
        next.isPresent() && next.get().timestamp() >= savedSinceMillis;
        next = earlier(id, next.get().sequenceNr())) {
      Blocking.await(store.delete(next.get()));
    }
  }

  private Optional<SnapshotMetadata> earlier(String id, long number) {
    return newest(id, number - 1).filter(there -> there.sequenceNr() < number);
  }
}
