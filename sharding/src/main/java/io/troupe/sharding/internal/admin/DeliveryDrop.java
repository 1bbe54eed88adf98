package io.troupe.sharding.internal.admin;

import io.troupe.persistence.Printable;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.rows.DropDelivery;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes sends and timers, or retries or fails calls, for an operator. */
public record DeliveryDrop(Job job, Shards shards, DropDelivery.Action action) {
  /** The most sends, timers or calls that one job names. */
  public static final int MAX_NAMES = 250;

  private static final Logger LOG = LoggerFactory.getLogger(DeliveryDrop.class);

  CompletionStage<AdminResult<Done>> one(String type, String entityId, long number) {
    if (type.isEmpty() || entityId.isEmpty() || number < 1) {
      throw new Refusal(
          "name the entity's type, its id, and a number that `troupe entity TYPE ID` shows");
    }
    DropDelivery drop = commandFor(type + "|" + entityId, number);
    job.beginChanges();
    return write(drop)
        .thenApply(isDropped ->
            isDropped
                ? new AdminResult.Done<>(Done.getInstance())
                : new AdminResult.Refused<>(
                    ("this entity has no outbox message or timer with the number %d. It may have"
                         + " been delivered, cancelled or dropped. An outbox message belongs to its"
                         + " sender; `troupe entity TYPE ID` lists those that wait")
                        .formatted(number)));
  }

  /**
   * All names are checked before the first is dropped. Those of one entity go one by one, as each
   * may keep its shard busy with a look through all sends and timers of that entity.
   */
  CompletionStage<AdminResult<List<DeliveryName>>> many(List<DeliveryName> names) {
    return writeAll(names, commandsFor(names));
  }

  /** Does the same, if the calls pass a check. */
  CompletionStage<AdminResult<List<DeliveryName>>> many(
      List<DeliveryName> names, FailureCheck check) {
    List<DropDelivery> drops = commandsFor(names);

    return check.require(names).thenCompose(passed -> writeAll(names, drops));
  }

  private List<DropDelivery> commandsFor(List<DeliveryName> names) {
    if (names.isEmpty() || names.size() > MAX_NAMES) {
      throw new Refusal(
          "name from 1 to %d %s, and not %d"
              .formatted(
                  MAX_NAMES, isDrop() ? "outbox messages and timers" : "calls", names.size()));
    }
    return names.stream().map(it -> commandFor(it.persistenceId(), it.number())).toList();
  }

  private CompletionStage<AdminResult<List<DeliveryName>>> writeAll(
      List<DeliveryName> names, List<DropDelivery> drops) {
    job.beginChanges();
    List<CompletableFuture<Boolean>> writes = new ArrayList<>();
    Map<String, CompletableFuture<Boolean>> lastOfEntity = new HashMap<>();
    for (DropDelivery drop : drops) {
      CompletableFuture<Boolean> write =
          lastOfEntity
              .getOrDefault(drop.getPersistenceId(), CompletableFuture.completedFuture(true))
              .thenCompose(earlier -> write(drop));
      lastOfEntity.put(drop.getPersistenceId(), write);
      writes.add(write);
    }
    return CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new))
        .thenApply(all ->
            resultOf(
                IntStream.range(0, names.size())
                    .filter(i -> writes.get(i).join())
                    .mapToObj(names::get)
                    .toList(),
                names));
  }

  private AdminResult<List<DeliveryName>> resultOf(
      List<DeliveryName> dropped, List<DeliveryName> named) {
    if (!dropped.containsAll(named)) {
      job.notePartial();
    }
    return dropped.isEmpty()
        ? new AdminResult.Refused<>(whyNone())
        : new AdminResult.Done<>(dropped);
  }

  private String whyNone() {
    if (isDrop()) {
      return "none of these outbox messages and timers waits. They may have been delivered,"
          + " cancelled or dropped; `troupe deliveries` lists those that are stuck";
    }
    return "no such call waits for an outcome"
        + (action == DropDelivery.Action.RETRY ? ", or its kind is paused" : "")
        + ". It may have ended, or an import may hold it back; `troupe deliveries --kind call`"
        + " lists those that are stuck";
  }

  private boolean isDrop() {
    return action == DropDelivery.Action.DROP;
  }

  private DropDelivery commandFor(String id, long number) {
    return DropDelivery.newBuilder()
        .setPersistenceId(Names.require("persistence id", id))
        .setNumber(number)
        .setAction(action)
        .build();
  }

  /** Returns whether the send or timer was waiting. */
  private CompletionStage<Boolean> write(DropDelivery drop) {
    return shards
        .of(drop.getPersistenceId())
        .write(Command.newBuilder().setDropDelivery(drop).build())
        .thenApply(reply -> isDropped(drop, reply));
  }

  private static boolean isDropped(DropDelivery drop, Reply reply) {
    if (reply.hasRefused()) {
      throw new IllegalStateException(Printable.of(reply.getRefused().getMessage()));
    } else if (reply.getDone().getNewest() == 0) {
      return false;
    } else if (drop.getAction() != DropDelivery.Action.DROP) {
      return true;
    }
    LOG.info(
        "an operator has dropped the outbox message or timer {} of an entity of type {}",
        drop.getNumber(),
        Printable.of(EntityTypes.of(drop.getPersistenceId())));
    return true;
  }
}
