package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;

/** The records of a backup that stand for receipts, sends and timers. */
public final class RowRecords {
  private RowRecords() {}

  /** Returns whether a record stands for receipts, sends or timers. */
  public static boolean includes(BackupRecord record) {
    return record.hasReceipt() || record.hasDelivery() || record.hasEndedDeliveries();
  }

  /**
   * Returns whether a node of level 7 would derive other keys from a record, or drop a part of it.
   */
  public static boolean needsLevel8(BackupRecord record) {
    return Seeds.ruleOf(record.getDelivery().getSeed()) == Seeds.Rule.NAMED
        || record.getHistory().hasKeptAfter()
        || record.getHistory().getSkippedTo() > 0;
  }

  /** Returns whether a shard can store a record. Any record that is not of rows passes. */
  public static boolean isWellFormed(BackupRecord record) {
    if (record.hasReceipt()) {
      CommandKey key = record.getReceipt().getKey();
      return key.hasGiven() || key.hasAutomatic() || key.hasSend();
    } else if (record.hasDelivery()) {
      DeliveryId id = record.getDelivery().getId();
      return id.getNumber() > 0
          && (id.hasTimer() || (id.hasReceiver() && !record.getDelivery().hasCall()));
    }
    return true;
  }

  /** The batch of a receipt is the shard's own affair. */
  static BackupRecord.Builder of(byte[] key, Receipt receipt) {
    EntityKey owner = RowKeys.entityKeyIn(key);
    return BackupRecord.newBuilder()
        .setReceipt(
            SavedReceipt.newBuilder()
                .setPersistenceId(owner.getPersistenceId())
                .setKey(owner.getKey())
                .setReceipt(receipt.toBuilder().clearBatch()));
  }

  /** A restored send or timer is tried as if it had never failed, unless an import holds it. */
  static BackupRecord.Builder of(Delivery delivery) {
    Delivery.Builder saved = delivery.toBuilder();
    if (delivery.getHeld() == 0) {
      saved.clearFailures().clearNextAttempt().clearLastFailure();
    }
    if (delivery.hasCall()) {
      saved.setCall(delivery.getCall().toBuilder().clearPause());
    }
    return BackupRecord.newBuilder().setDelivery(saved);
  }
}
