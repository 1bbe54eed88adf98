package io.troupe.sharding.internal.data;

import io.troupe.persistence.Printable;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.admin.job.Refusal;
import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.plugins.journal.Names;
import io.troupe.sharding.internal.proto.rows.DropDelivery;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes one send or timer of an entity, for an operator. */
record DeliveryDrop(String type, String entityId, long number) {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryDrop.class);

  CompletionStage<AdminResult<Done>> run(Job job, Shards shards) {
    if (type.isEmpty() || entityId.isEmpty() || number < 1) {
      throw new Refusal(
          "name the entity's type, its id, and a number that `troupe entity TYPE ID` shows");
    }
    String id = Names.require("persistence id", type + "|" + entityId);
    Shard shard = shards.of(id);
    if (!shard.storesRows()) {
      throw new Refusal(RowLimits.NO_DELIVERIES_BELOW_LEVEL);
    }
    DropDelivery drop = DropDelivery.newBuilder().setPersistenceId(id).setNumber(number).build();
    job.beginChanges();
    return shard.write(Command.newBuilder().setDropDelivery(drop).build()).thenApply(this::result);
  }

  private AdminResult<Done> result(Reply reply) {
    if (reply.hasRefused()) {
      throw new IllegalStateException(Printable.of(reply.getRefused().getMessage()));
    } else if (reply.getDone().getNewest() == 0) {
      return new AdminResult.Refused<>(
          ("this entity has no send or timer with the number %d. It may have been delivered,"
                  + " cancelled or dropped. A send belongs to its sender; `troupe entity TYPE ID`"
                  + " lists those that wait")
              .formatted(number));
    }
    LOG.info(
        "an operator has dropped the send or timer {} of an entity of type {}",
        number,
        Printable.of(type));
    return new AdminResult.Done<>(Done.getInstance());
  }
}
