package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.ImportRows;
import io.troupe.sharding.internal.proto.rows.ImportedKey;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A shard's side of an import. Sends and timers are stored before the first event of their entity,
 * and are held back until the import has written all entities. So none reaches an entity that is
 * incomplete, and a repeated import cannot store one again that has taken effect.
 */
record ImportedRows(
    ShardKeys keys,
    Overlay overlay,
    Streams streams,
    Counters counters,
    Receipts receipts,
    WaitingRows waiting) {
  private static final String WHY_HELD =
      "an import holds it back until its end. If that was interrupted, run `troupe import FILE`"
          + " again";

  /** Returns how many receipts were stored. */
  int apply(ImportRows step) {
    String id = step.getPersistenceId();
    long clock = TimeUnit.MILLISECONDS.toMicros(Math.max(0, step.getTime()));
    if (step.getToHoldCount() > 0 && !hasData(id)) {
      step.getToHoldList().forEach(delivery -> hold(id, delivery, clock));
    }
    for (DeliveryId which : step.getToConfirmList()) {
      held(which).ifPresent(it -> confirm(it, clock));
    }
    for (DeliveryId which : step.getToReleaseList()) {
      held(which).ifPresent(it -> release(it, clock));
    }
    int stored = 0;
    for (ImportedKey imported : step.getKeysList()) {
      CommandKey key = CommandKey.newBuilder().setGiven(imported.getKey()).build();
      if (receipts.get(id, key).isEmpty()) {
        receipts.add(
            id, key, imported.getReceipt().toBuilder().setOffset(counters.nextOffset(clock)));
        stored++;
      }
    }
    return stored;
  }

  private boolean hasData(String id) {
    return Events.highest(streams.get(id)) > 0 || overlay.get(keys.state(id)).isPresent();
  }

  private void hold(String id, Delivery delivery, long clock) {
    DeliveryId name = delivery.getId();
    if (name.hasTimer()) {
      waiting.timer(id, name.getTimer()).ifPresent(waiting::remove);
    } else if (waiting.lastSend(id, name.getReceiver()).map(Delivery::getHeld).orElse(0L)
        >= delivery.getHeld()) {
      return;
    }
    waiting.add(
        delivery.toBuilder()
            .setId(name.toBuilder().setPersistenceId(id).setNumber(counters.nextOffset(clock)))
            .setFailures(1)
            .setNextAttempt(WaitingDeliveries.NEVER)
            .setLastFailure(WHY_HELD)
            .build());
  }

  private Optional<Delivery> held(DeliveryId id) {
    return waiting.get(id).filter(delivery -> delivery.getHeld() != 0);
  }

  private void confirm(Delivery held, long clock) {
    waiting.replace(held, held.toBuilder().setConfirmed(counters.nextOffset(clock)).build());
  }

  private void release(Delivery held, long clock) {
    waiting.replace(
        held,
        held.toBuilder()
            .clearHeld()
            .clearFailures()
            .clearNextAttempt()
            .clearLastFailure()
            .setConfirmed(counters.nextOffset(clock))
            .build());
  }
}
