package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The snapshots of a shard's persistence ids, by sequence number and time. */
public final class Snapshots {
  private final ShardKeys keys;
  private final Overlay overlay;
  private final Events events;
  private final Streams streams;
  private final Digest digest;
  private final ChangeIndex changes;

  public Snapshots(
      ShardKeys keys,
      Overlay overlay,
      Events events,
      Streams streams,
      Digest digest,
      ChangeIndex changes) {
    this.changes = changes;
    this.digest = digest;
    this.keys = keys;
    this.overlay = overlay;
    this.events = events;
    this.streams = streams;
  }

  /**
   * A snapshot replaces those of the same sequence number. At level 1 they stay, as in release
   * 58752d80, and readers get the one with the latest timestamp.
   */
  public Reply save(SaveSnapshot save) {
    String id = save.getPersistenceId();
    if (!events.admitsSnapshot(id, save.getActor(), save.getRun())) {
      return Replies.refused(Refused.Reason.NOT_NEXT, Events.takenOver(id));
    } else if (events.isErased(id)) {
      return Replies.refused(Refused.Reason.NOT_NEXT, "this persistence id was erased");
    }
    Snapshot snapshot = save.getSnapshot();
    if (snapshot.getMendedAt() > 0) {
      events.noteMended(id);
    } else if (save.getRun() != 0 && events.stream(id).getWasMended()) {
      Snapshot origin = newestUpTo(id, snapshot.getSequenceNr());
      snapshot =
          snapshot.toBuilder()
              .setMendedAt(origin.getMendedAt())
              .addAllMends(origin.getMendsList())
              .build();
    }
    put(id, snapshot);
    return Replies.DONE;
  }

  /** Returns the snapshot from which the state at a sequence number derives, or the default. */
  Snapshot newestUpTo(String id, long number) {
    return newestFirst(id).stream()
        .filter(key -> ShardKeys.lastLongButOne(key) <= number)
        .findFirst()
        .map(this::contentOf)
        .orElse(Snapshot.getDefaultInstance());
  }

  /** Returns the keys of the snapshots of an id. */
  List<byte[]> newestFirst(String id) {
    return List.copyOf(overlay.startingWith(keys.snapshots(id)).descendingKeySet());
  }

  Snapshot contentOf(byte[] key) {
    return overlay
        .get(ShardKeys.content(key), Snapshot.parser())
        .orElseThrow(() -> keys.missing("a snapshot"));
  }

  /** Deletes the snapshots from a sequence number on, whoever has the id. */
  void deleteFrom(String id, long number) {
    delete(
        id,
        Criteria.newBuilder()
            .setMinSequenceNr(number)
            .setMaxSequenceNr(Long.MAX_VALUE)
            .setMaxTimestamp(Long.MAX_VALUE));
    changes.snapshotsChanged(id);
  }

  /** Stores a snapshot, whoever has the id. */
  void put(String id, Snapshot snapshot) {
    long number = snapshot.getSequenceNr();
    Criteria.Builder replaced =
        Criteria.newBuilder().setMinSequenceNr(number).setMaxSequenceNr(number);
    delete(id, replaced.setMaxTimestamp(digest.isKept() ? Long.MAX_VALUE : 0));
    byte[] key = keys.snapshot(id, number, snapshot.getTimestamp());
    byte[] value = snapshot.toByteArray();
    digest.add(value);
    streams.snapshotSaved(id, number);
    if (changes.generation() == 0) {
      overlay.putLongs(key);
    } else {
      overlay.putLongs(key, changes.generation());
    }
    changes.snapshotsChanged(id);
    overlay.put(ShardKeys.content(key), value);
  }

  /** Deletes all snapshots of an id, and returns whether there were any. */
  public boolean erase(String id) {
    return delete(
        id, Criteria.newBuilder().setMaxSequenceNr(Long.MAX_VALUE).setMaxTimestamp(Long.MAX_VALUE));
  }

  public Reply delete(DeleteSnapshots delete) {
    String id = delete.getPersistenceId();
    if (!events.admitsDeletion(id, delete.getActor(), delete.getRun())) {
      return Replies.refused(Refused.Reason.NOT_NEXT, Events.takenOver(id));
    } else if (delete.getKeepsMend() && wouldLoseMend(id, delete.getCriteria())) {
      return Replies.refused(
          Refused.Reason.NOT_NEXT,
          "no snapshot with the entity's repair would be left, and its bad events would count"
              + " again: keep the newest snapshot, delete the events first, or undo the repair");
    }
    if (delete(id, delete.getCriteria().toBuilder())) {
      changes.snapshotsChanged(id);
    }
    return Replies.DONE;
  }

  private boolean wouldLoseMend(String id, Criteria deleted) {
    if (!events.stream(id).getWasMended()) {
      return false;
    }
    long mendedAt = newestUpTo(id, Long.MAX_VALUE).getMendedAt();
    return mendedAt > events.stream(id).getDeletedTo()
        && newestFirst(id).stream()
            .allMatch(key -> ShardKeys.lastLongButOne(key) < mendedAt || matches(key, deleted));
  }

  /**
   * Call this after another actor than its entity has deleted events or snapshots of an id. Returns
   * whether no snapshot stands for the deleted events, and notes that.
   */
  public boolean noteIfCut(String id, boolean hasViews) {
    long deletedTo = events.stream(id).getDeletedTo();
    boolean isCut =
        deletedTo > 0
            && newestFirst(id).stream().allMatch(key -> ShardKeys.lastLongButOne(key) < deletedTo);
    if (isCut) {
      events.noteCut(id, hasViews);
    }
    return isCut;
  }

  /** Returns whether there was any to delete. */
  private boolean delete(String persistenceId, Criteria.Builder criteria) {
    Criteria which = criteria.build();
    if (!streams.mayHaveSnapshotFrom(persistenceId, which.getMinSequenceNr())) {
      return false;
    }
    long highest = -1;
    Set<Long> deleted = new HashSet<>();
    List<byte[]> kept = new ArrayList<>();
    for (byte[] key : overlay.startingWith(keys.snapshots(persistenceId)).keySet()) {
      if (matches(key, which)) {
        digest.add(key);
        overlay.get(ShardKeys.content(key)).ifPresent(value -> overlay.freed(value.remaining()));
        overlay.delete(key);
        overlay.delete(ShardKeys.content(key));
        deleted.add(ShardKeys.lastLongButOne(key));
      } else {
        kept.add(key);
        highest = Math.max(highest, Math.max(0, ShardKeys.lastLongButOne(key)));
      }
    }
    streams.foundSnapshotsUpTo(persistenceId, highest);
    // One that level 1 has left may take the place of a deleted one, and is new to a backup.
    kept.stream()
        .filter(key -> changes.generation() > 0 && deleted.contains(ShardKeys.lastLongButOne(key)))
        .forEach(key -> overlay.putLongs(key, changes.generation()));
    return !deleted.isEmpty();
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
