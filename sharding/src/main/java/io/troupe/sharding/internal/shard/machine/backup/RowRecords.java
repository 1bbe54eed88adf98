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

  /** Returns whether a record needs format 2 of backups, and compatibility level 3. */
  public static boolean includes(BackupRecord record) {
    return record.hasReceipt() || record.hasDelivery() || record.hasEndedDeliveries();
  }

  /** Returns whether a record needs format 3 of backups and exports, and compatibility level 4. */
  public static boolean needsLevel4(BackupRecord record) {
    return record.getReceipt().getReceipt().hasDigest()
        || record.getSnapshot().getSnapshot().getMendedAt() > 0;
  }

  /** Returns whether a record needs format 5 of backups, and compatibility level 5. */
  public static boolean isCall(BackupRecord record) {
    return record.getDelivery().hasCall();
  }

  /** Returns whether a record needs format 6 of backups, version 5 of exports, and level 6. */
  public static boolean needsLevel6(BackupRecord record) {
    return record.getSnapshot().getSnapshot().getMendsCount() > 0
        || !record.getDelivery().getSeed().isEmpty()
        || !record.getDelivery().getCall().getGroup().isEmpty();
  }

  /** Returns whether a record needs format 7 of backups, version 6 of exports, and level 7. */
  public static boolean needsLevel7(BackupRecord record) {
    return Seeds.isSorted(record.getDelivery().getSeed())
        || record.hasLeftOut()
        || record.getErased().getGeneration() > 0;
  }

  /** Returns whether a shard can store a record. Any record that is not of rows passes. */
  public static boolean isWellFormed(BackupRecord record) {
    if (record.hasReceipt()) {
      CommandKey key = record.getReceipt().getKey();
      return key.hasGiven() || key.hasAutomatic() || key.hasSend();
    } else if (record.hasDelivery()) {
      DeliveryId id = record.getDelivery().getId();
      return id.getNumber() > 0 && (id.hasTimer() || (id.hasReceiver() && !isCall(record)));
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
