package io.troupe.sharding.internal.node;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.WaitCause;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;

/**
 * Says in health whom a send or a timer waits for, and why. Health is open to callers without
 * credentials, so the text has neither ids nor the messages of exceptions. It names no sender, so
 * that all shards and nodes word one cause alike, and health shows it once.
 */
final class OverdueReceivers {
  private OverdueReceivers() {}

  static Finding describe(Delivery delivery, Duration limit, Shards shards) {
    if (delivery.hasCall()) {
      String kind = Printable.of(delivery.getCall().getKind());
      return FindingCode.DELIVERY_OVERDUE.of(
          "a call of the kind %s has been due for over %d s".formatted(kind, limit.toSeconds()),
          "`troupe deliveries --call %s` shows which, and why".formatted(kind));
    }
    return FindingCode.DELIVERY_OVERDUE.of(
        "an outbox message or a timer has been due for over %d s".formatted(limit.toSeconds()),
        "`troupe deliveries` shows which, and why. Its receiver is "
            + receiverOf(delivery, shards));
  }

  private static String receiverOf(Delivery delivery, Shards shards) {
    DeliveryId id = delivery.getId();
    String receiver = entity(id.hasReceiver() ? id.getReceiver() : id.getPersistenceId(), shards);
    if (WaitCause.of(delivery) != WaitCause.STASHED) {
      return receiver;
    } else if (!id.hasReceiver()) {
      return receiver + ", and has stashed it";
    }
    return receiver
        + ", and has stashed it. Later outbox messages of the same sender wait behind it. If the"
        + " receiver waits for one of them, this pair cannot go on: give the receiver that command"
        + " in another way, or drop the outbox message";
  }

  private static String entity(String persistenceId, Shards shards) {
    return "an entity of type %s in shard %s"
        .formatted(Printable.of(EntityTypes.of(persistenceId)), shards.of(persistenceId).number());
  }
}
