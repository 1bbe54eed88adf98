package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.proto.store.MendRecord;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.LongStream;

/**
 * Carries mends out, and keeps what the last mend of each id has replaced. The sender has judged
 * whether a mend is sound; the shard only checks that the id is still as the sender has seen it.
 */
public record Mends(
    ShardKeys keys,
    Overlay overlay,
    Digest digest,
    Events events,
    Snapshots snapshots,
    States states,
    EntityHolds holds) {

  /** The beginnings of the requests after which events no longer count. */
  private static final List<String> REWINDS = List.of("to event ", "from backup ");

  /** The newest snapshot is always saved, and gives an undo its state. This bounds the others. */
  private static final int MAX_OLDER_BYTES = 8 << 20;

  MendStatus status(String id) {
    StreamRecord stream = events.stream(id);
    StateRecord state = stateOf(id);
    MendRecord last = lastOf(id);
    return MendStatus.newBuilder()
        .setVersion(version(id, state, last))
        .setNewest(stream.getNewest())
        .setSkippedTo(stream.getSkippedTo())
        .setDeletedTo(stream.getDeletedTo())
        .setWasErased(events.erasedNumber(id).isPresent())
        .setState(state)
        .setMendedAt(stream.getWasMended() ? mendedAt(id, last) : 0)
        .setStoppedFor(holds.stoppedFor(id))
        .setLast(
            last.toBuilder()
                .clearSnapshots()
                .addAllSnapshots(last.getSnapshotsList().stream().limit(1).toList()))
        .build();
  }

  /** Returns the sequence number up to which a replay would undo a mend; 0 if there is none. */
  long rewoundUpTo(String id) {
    StreamRecord stream = events.stream(id);
    long mendedAt = stream.getWasMended() ? mendedAt(id, lastOf(id)) : 0;
    return mendedAt > stream.getDeletedTo() ? mendedAt : 0;
  }

  /** Returns the mends of an id of which it is known which events they have taken back. */
  List<ListedMend> listOf(String id) {
    return events.stream(id).getWasMended()
        ? snapshots.newestUpTo(id, Long.MAX_VALUE).getMendsList().stream()
            .filter(ListedMend::hasTo)
            .toList()
        : List.of();
  }

  /** Below level 5, an actor could delete all snapshots. Then only the record knows the mend. */
  private long mendedAt(String id, MendRecord last) {
    boolean isRewind = REWINDS.stream().anyMatch(last.getRequest()::startsWith);
    return Math.max(
        isRewind ? last.getDropFrom() : 0, snapshots.newestUpTo(id, Long.MAX_VALUE).getMendedAt());
  }

  private StateRecord stateOf(String id) {
    return overlay
        .get(keys.state(id), StateRecord.parser())
        .orElse(StateRecord.getDefaultInstance());
  }

  private MendRecord lastOf(String id) {
    return overlay.get(keys.mend(id), MendRecord.parser()).orElse(MendRecord.getDefaultInstance());
  }

  /** Commands in the log hold a version, so this computation must never change. */
  private long version(String id, StateRecord state, MendRecord last) {
    StreamRecord stream = events.stream(id);
    StringJoiner numbers = new StringJoiner(" ");
    LongStream.of(
            stream.getNumber(),
            stream.getNewest(),
            stream.getDeletedTo(),
            state.getRevision(),
            state.getChange(),
            last.getMend())
        .forEach(number -> numbers.add(Long.toString(number)));
    for (byte[] key : snapshots.newestFirst(id)) {
      numbers.add(ShardKeys.lastLongButOne(key) + " " + ShardKeys.lastLong(key));
    }
    return IdHashes.of(numbers.toString()).asReadOnlyByteBuffer().getLong();
  }

  public Reply apply(MendEntity mend, RowWriter rows) {
    String id = mend.getPersistenceId();
    StateRecord state = stateOf(id);
    MendRecord last = lastOf(id);
    if (mend.getVersion() != version(id, state, last)) {
      return Replies.refused(Refused.Reason.NOT_NEXT, "the entity has written since the plan");
    }
    MendRecord.Builder record =
        MendRecord.newBuilder().setMend(mend.getMend()).setRequest(mend.getRequest());
    switch (mend.getChangeCase()) {
      case DROP_FROM -> saveAndDrop(id, mend.getDropFrom(), record);
      case SNAPSHOT -> {
        long at = mend.getSnapshotAt() > 0 ? mend.getSnapshotAt() : events.stream(id).getNewest();
        saveAndDrop(id, at, record);
        saveEarlierMend(id, record);
        snapshots.put(
            id,
            Snapshot.newBuilder()
                .setSequenceNr(at)
                .setTimestamp(mend.getTimestamp())
                .setState(mend.getSnapshot())
                .setMendedAt(at)
                .addAllMends(mend.getMendsList())
                .build());
      }
      case STATE -> {
        record.setState(state);
        store(mend, mend.getState(), rows);
      }
      case UNDO -> undo(mend, last, rows);
      case CHANGE_NOT_SET ->
          throw new IllegalStateException(
              "a command of a later release of Troupe: upgrade this node");
    }
    events.takeForMend(id, mend.getMend());
    byte[] value = record.build().toByteArray();
    digest.add(value);
    overlay.freed(last.getSerializedSize());
    overlay.put(keys.mend(id), value);
    return Replies.DONE;
  }

  private void saveAndDrop(String id, long from, MendRecord.Builder record) {
    long olderBytes = 0;
    for (byte[] key : snapshots.newestFirst(id)) {
      if (ShardKeys.lastLongButOne(key) < from) {
        break;
      }
      Snapshot snapshot = snapshots.contentOf(key);
      olderBytes += record.getSnapshotsCount() == 0 ? 0 : snapshot.getSerializedSize();
      if (olderBytes > MAX_OLDER_BYTES) {
        break;
      }
      record.addSnapshots(snapshot);
    }
    record.setDropFrom(from);
    snapshots.deleteFrom(id, from);
  }

  /**
   * Retention may delete the snapshots that hold an earlier mend, and an undo needs one of them.
   */
  private void saveEarlierMend(String id, MendRecord.Builder record) {
    if (record.getSnapshotsCount() == 0) {
      snapshots.newestFirst(id).stream()
          .findFirst()
          .map(snapshots::contentOf)
          .filter(snapshot -> snapshot.getMendedAt() > 0)
          .ifPresent(record::addSnapshots);
    }
  }

  private void undo(MendEntity undo, MendRecord last, RowWriter rows) {
    if (last.hasState()) {
      store(undo, last.getState(), rows);
    } else if (last.hasDropFrom()) {
      snapshots.deleteFrom(undo.getPersistenceId(), last.getDropFrom());
      for (int i = last.getSnapshotsCount() - 1; i >= 0; i--) {
        snapshots.put(undo.getPersistenceId(), last.getSnapshots(i));
      }
    }
  }

  /** A change without a revision, a term and rows is never refused. */
  private void store(MendEntity mend, StateRecord state, RowWriter rows) {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(mend.getPersistenceId())
            .setChange(mend.getMend())
            .setTimestamp(mend.getTimestamp())
            .setTag(state.getTag());
    states.change((state.hasState() ? change.setState(state.getState()) : change).build(), rows);
  }
}
