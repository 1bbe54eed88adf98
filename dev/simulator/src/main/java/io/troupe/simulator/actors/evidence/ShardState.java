package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.backup.WorkerTypes;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.simulator.InvariantViolation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Collectors;

/** The entries of a shard at one moment, read without the code that takes backups. */
record ShardState(int shard, NavigableMap<byte[], byte[]> entries) {
  /**
   * The kinds of key that give no record of their own: events, which their stream gives; indexes,
   * counts and views, which a restore makes anew; and what concerns only this cluster. The entities
   * that are left out of views are not compared.
   */
  private static final String WITHOUT_RECORD =
      "#F" + "ABCDEGIJMNPVXYijknp" + "HLOQTUabcfghlmuvwxyz";

  /** Returns the records that a full backup of this state must amount to. */
  List<BackupRecord> records() {
    List<BackupRecord> records = new ArrayList<>();
    Map<String, List<PackedEvent>> events =
        entries.entrySet().stream()
            .flatMap(it -> StoredEvents.in(shard, it.getKey(), it.getValue()).stream())
            .sorted(Comparator.comparingLong(PackedEvent::offset))
            .collect(Collectors.groupingBy(PackedEvent::persistenceId));
    entries.forEach(
        (key, value) -> recordOf(key, ByteBuffer.wrap(value), events).ifPresent(records::add));
    return records;
  }

  private Optional<BackupRecord> recordOf(
      byte[] key, ByteBuffer value, Map<String, List<PackedEvent>> events) {
    BackupRecord.Builder record = BackupRecord.newBuilder();
    char kind = ReferenceDatabase.kindOf(key);
    switch (kind) {
      case 's' ->
          historyOf(key, value, events.getOrDefault(ShardKeys.idInState(key), List.of()))
              .ifPresent(record::setHistory);
      case 'q' ->
          record.setSnapshot(
              SavedSnapshot.newBuilder()
                  .setPersistenceId(ShardKeys.sizedTextIn(key))
                  .setSnapshot(Overlay.parse(value, Snapshot.parser())));
      case 'd' ->
          record.setState(
              DurableState.newBuilder()
                  .setPersistenceId(ShardKeys.idInState(key))
                  .setState(Overlay.parse(value, StateRecord.parser())));
      case 'r' -> rememberedOf(key).ifPresent(record::setRemembered);
      case 'R' -> record.setReceipt(receiptOf(key, Overlay.parse(value, Receipt.parser())));
      case 'W' -> record.setDelivery(withoutAttempts(Overlay.parse(value, Delivery.parser())));
      default -> {
        if (WITHOUT_RECORD.indexOf(kind) < 0) {
          throw new InvariantViolation(
              "G10", "ShardState does not say whether a backup has the keys of kind " + kind);
        }
      }
    }
    return Optional.of(record.build()).filter(it -> it.getSerializedSize() > 0);
  }

  private static Optional<History> historyOf(
      byte[] key, ByteBuffer value, List<PackedEvent> events) {
    StreamRecord stream = Overlay.parse(value, StreamRecord.parser());
    if (stream.getNumber() == 0) {
      return Optional.empty(); // it is only claimed
    }
    History.Builder history =
        History.newBuilder()
            .setPersistenceId(ShardKeys.idInState(key))
            .setHighest(stream.getNewest())
            .setDeletedTo(stream.getDeletedTo())
            .setIsCut(stream.getIsCut());
    events.stream()
        .filter(
            it -> it.offset() > stream.getBeginsAfter() && it.sequenceNr() > stream.getDeletedTo())
        .forEach(it -> history.addEvents(it.record()));
    return Optional.of(history.build());
  }

  private Optional<RememberedEntity> rememberedOf(byte[] key) {
    String type = ShardKeys.sizedTextIn(key);
    String id = new ShardKeys(shard).entityIn(key, type);
    return type.startsWith(WorkerTypes.of(""))
        ? Optional.empty()
        : Optional.of(RememberedEntity.newBuilder().setType(type).setEntityId(id).build());
  }

  static SavedReceipt receiptOf(byte[] key, Receipt receipt) {
    EntityKey owner = RowKeys.entityKeyIn(key);
    return SavedReceipt.newBuilder()
        .setPersistenceId(owner.getPersistenceId())
        .setKey(owner.getKey())
        .setReceipt(receipt.toBuilder().clearBatch())
        .build();
  }

  private static Delivery withoutAttempts(Delivery stored) {
    Delivery.Builder saved = stored.toBuilder();
    if (stored.getHeld() == 0) {
      saved.clearFailures().clearNextAttempt().clearLastFailure();
    }
    if (stored.hasCall()) {
      saved.getCallBuilder().clearPause();
    }
    return saved.build();
  }
}
