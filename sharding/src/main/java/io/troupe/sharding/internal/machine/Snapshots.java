package io.troupe.sharding.internal.machine;

import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;

/** The snapshots of a shard's persistence ids, by sequence number and time. */
final class Snapshots {
  private final ShardKeys keys;
  private final Overlay overlay;
  private final Events events;
  private final Digest digest;

  Snapshots(ShardKeys keys, Overlay overlay, Events events, Digest digest) {
    this.digest = digest;
    this.keys = keys;
    this.overlay = overlay;
    this.events = events;
  }

  /** A snapshot replaces those of the same sequence number. */
  Reply save(SaveSnapshot save) {
    String id = save.getPersistenceId();
    if (Events.isTakenOver(save.getHost(), events.stream(id))) {
      return Replies.refused(Refused.Reason.NOT_NEXT, Events.takenOver(id));
    }
    Snapshot snapshot = save.getSnapshot();
    long number = snapshot.getSequenceNr();
    delete(id, Criteria.newBuilder().setMinSequenceNr(number).setMaxSequenceNr(number));
    byte[] key = keys.snapshot(id, number, snapshot.getTimestamp());
    byte[] value = snapshot.toByteArray();
    digest.add(value);
    overlay.putLongs(key);
    overlay.put(ShardKeys.content(key), value);
    return Replies.DONE;
  }

  Reply delete(DeleteSnapshots delete) {
    String id = delete.getPersistenceId();
    if (Events.isTakenOver(delete.getHost(), events.stream(id))) {
      return Replies.refused(Refused.Reason.NOT_NEXT, Events.takenOver(id));
    }
    delete(id, delete.getCriteria().toBuilder());
    return Replies.DONE;
  }

  private void delete(String persistenceId, Criteria.Builder criteria) {
    Criteria which = criteria.build();
    for (byte[] key : overlay.startingWith(keys.snapshots(persistenceId)).keySet()) {
      if (matches(key, which)) {
        digest.add(key);
        overlay.get(ShardKeys.content(key)).ifPresent(value -> overlay.freed(value.remaining()));
        overlay.delete(key);
        overlay.delete(ShardKeys.content(key));
      }
    }
  }

  /** Returns whether the snapshot under a key fulfils the criteria. */
  static boolean matches(byte[] key, Criteria criteria) {
    long number = ShardKeys.lastLongButOne(key);
    long timestamp = ShardKeys.lastLong(key);
    return number >= criteria.getMinSequenceNr()
        && number <= criteria.getMaxSequenceNr()
        && timestamp >= criteria.getMinTimestamp()
        && timestamp <= criteria.getMaxTimestamp();
  }
}
