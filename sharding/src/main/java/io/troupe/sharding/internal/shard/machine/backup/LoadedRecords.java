package io.troupe.sharding.internal.shard.machine.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.StagedEvents;
import io.troupe.sharding.internal.shard.machine.blocks.StreamIndex;
import io.troupe.sharding.internal.shard.machine.purge.DeletedEventsPurge;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import io.troupe.sharding.internal.shard.machine.records.StateIndex;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.rows.ShardRows;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.internal.shard.machine.views.LeftOutDecisions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import troupe.shaded.protobuf.ByteString;

/**
 * Stores the records of a backup in a shard, with their offsets. No claim or term comes with them.
 * The index of changes gets no entry: a shard that is loaded has never been backed up.
 */
public final class LoadedRecords {
  private final ShardKeys keys;
  private final Overlay overlay;
  private final Counters counters;
  private final Digest digest;
  private final Events events;
  private final EventLog log;
  private final StagedEvents staged;
  private final StreamIndex addresses;
  private final StateIndex stateIndex;
  private final DeletedEventsPurge purge;
  private final Streams streams;
  private final ShardRows rows;
  private final LeftOutDecisions leftOut;

  public LoadedRecords(
      ShardKeys keys,
      Overlay overlay,
      Counters counters,
      Digest digest,
      Events events,
      EventLog log,
      StagedEvents staged,
      StateIndex stateIndex,
      DeletedEventsPurge purge,
      Streams streams,
      ShardRows rows,
      LeftOutDecisions leftOut) {
    this.leftOut = leftOut;
    this.keys = keys;
    this.overlay = overlay;
    this.counters = counters;
    this.digest = digest;
    this.events = events;
    this.log = log;
    this.staged = staged;
    this.addresses = new StreamIndex(new BlockKeys(keys), overlay);
    this.stateIndex = stateIndex;
    this.purge = purge;
    this.streams = streams;
    this.rows = rows;
  }

  /** Stores and counts the records of a batch that come next; none if earlier ones are missing. */
  void load(Batch batch, ReplicaStatus.Builder loaded) {
    long known = loaded.getRecords() - batch.getAfter();
    for (long next = known; known >= 0 && next < batch.getRecordsCount(); next++) {
      ByteString record = batch.getRecords((int) next);
      load(Overlay.parse(record.asReadOnlyByteBuffer(), BackupRecord.parser()), batch);
      loaded
          .setRecords(loaded.getRecords() + 1)
          .setChecksum(LoadChecksum.add(loaded.getChecksum(), record));
    }
  }

  private void load(BackupRecord record, Batch batch) {
    boolean replacesNothing = batch.getIsOfFullBackup(); // saves a search for older records
    switch (record.getBodyCase()) {
      case HISTORY -> load(record.getHistory(), batch.getKeepsCuts());
      case BLOCK -> log.append(record.getBlock().getBlock());
      case SNAPSHOT -> load(record.getSnapshot(), replacesNothing);
      case DELETED_SNAPSHOTS -> load(record.getDeletedSnapshots());
      case STATE -> load(record.getState(), replacesNothing);
      case REMEMBERED -> load(record.getRemembered());
      case RECEIPT -> rows.load(record.getReceipt());
      case DELIVERY -> rows.load(record.getDelivery());
      case ENDED_DELIVERIES -> rows.load(record.getEndedDeliveries());
      case LEFT_OUT ->
          leftOut.set(record.getLeftOut().getPersistenceId(), record.getLeftOut().getViewsList());
      case ERASED, BODY_NOT_SET ->
          throw new IllegalStateException(
              "a record of a later release of Troupe: upgrade this node");
    }
  }

  /**
   * Packs some of the events that have come without a block, and returns whether there were any.
   */
  boolean packSome() {
    return staged.packSome();
  }

  private void load(History history, boolean keepsCuts) {
    String id = history.getPersistenceId();
    List<PackedEvent> unpacked =
        history.getEventsList().stream().map(it -> PackedEvent.of(id, it)).toList();
    unpacked.forEach(staged::add);
    if (history.getHighest() == 0 && !unpacked.isEmpty()) {
      return; // they come from a block, and another history has their addresses
    }
    StreamRecord before = streams.get(id);
    if (history.getHighest() == 0 && history.getSkippedTo() == before.getSkippedTo()) {
      return;
    }
    boolean isCut = keepsCuts && history.getIsCut();
    StreamRecord.Builder stream =
        before.toBuilder()
            .setNewest(Math.max(before.getNewest(), history.getHighest()))
            .setSkippedTo(history.getSkippedTo())
            .setDeletedTo(Math.max(before.getDeletedTo(), history.getDeletedTo()))
            .setIsCut(isCut)
            .setIsCutRestored(isCut);
    long goneTo =
        Math.max(
            KeptEvents.goneTo(before),
            history.hasKeptAfter() ? history.getKeptAfter() : history.getDeletedTo());
    KeptEvents.keepAfter(goneTo, stream);
    if (before.getNumber() == 0) {
      stream.setNumber(counters.nextStream());
      overlay.put(keys.name(stream.getNumber()), id.getBytes(UTF_8));
    } else if (goneTo > KeptEvents.goneTo(before)) {
      events.leaveToPurge(before);
      purge.wake();
    }
    if (unpacked.isEmpty()) {
      addresses.add(stream, EventAddress.decode(history.getAddresses()));
    } else { // such histories may come in any order, also after those of a converted shard
      addresses.detach(stream.build());
      stream.clearAddresses();
      addresses.putGroups(stream.getNumber(), unpacked.stream().map(PackedEvent::address).toList());
    }
    if (!history.getWriter().isEmpty()) {
      stream.setWriter(history.getWriter());
    } else if (!unpacked.isEmpty() && unpacked.getLast().sequenceNr() == stream.getNewest()) {
      stream.setWriter(history.getEventsList().getLast().getWriter());
    }
    StreamRecord after = Events.withoutPassedSkip(stream);
    digest.add(after);
    streams.put(id, after);
    events.kept().add(after);
  }

  private void load(SavedSnapshot saved, boolean replacesNothing) {
    Snapshot snapshot = saved.getSnapshot();
    if (!replacesNothing) {
      deleteSnapshots(
          ShardKeys.numbered(keys.snapshots(saved.getPersistenceId()), snapshot.getSequenceNr()),
          number -> true);
    }
    byte[] key =
        keys.snapshot(saved.getPersistenceId(), snapshot.getSequenceNr(), snapshot.getTimestamp());
    overlay.putLongs(key);
    overlay.put(ShardKeys.content(key), snapshot);
    streams.snapshotSaved(saved.getPersistenceId(), snapshot.getSequenceNr());
    if (snapshot.getMendedAt() > 0) {
      events.noteMended(saved.getPersistenceId());
    }
  }

  private void load(DeletedSnapshots deleted) {
    Set<Long> kept = new HashSet<>(deleted.getKeptList());
    deleteSnapshots(
        keys.snapshots(deleted.getPersistenceId()),
        number ->
            number >= deleted.getFrom() && number <= deleted.getTo() && !kept.contains(number));
  }

  private void deleteSnapshots(byte[] prefix, LongPredicate sequenceNrs) {
    for (byte[] key : overlay.startingWith(prefix).keySet()) {
      if (sequenceNrs.test(ShardKeys.lastLongButOne(key))) {
        overlay.get(ShardKeys.content(key)).ifPresent(value -> overlay.freed(value.remaining()));
        overlay.delete(key);
        overlay.delete(ShardKeys.content(key));
      }
    }
  }

  /** A state without an offset gets one from {@code States#indexOlder}, as in its old store. */
  private void load(DurableState durable, boolean replacesNothing) {
    String id = durable.getPersistenceId();
    StateRecord state = durable.getState();
    if (state.getOffset() != 0) {
      Optional<StateRecord> before =
          replacesNothing ? Optional.empty() : overlay.get(keys.state(id), StateRecord.parser());
      stateIndex.replace(id, before.orElse(StateRecord.getDefaultInstance()), state);
    }
    overlay.put(keys.state(id), state);
  }

  private void load(RememberedEntity entity) {
    byte[] key = keys.remembered(entity.getType(), entity.getEntityId());
    if (entity.getIsForgotten()) {
      overlay.delete(key);
    } else {
      overlay.putLongs(key);
    }
  }
}
