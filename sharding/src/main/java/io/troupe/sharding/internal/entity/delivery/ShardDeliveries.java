package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.common.Backoff;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.EndAttempts;
import io.troupe.sharding.internal.proto.rows.FailedAttempt;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Delivers the sends and timers of one shard, while this node leads it. Each attempt is an ask with
 * a key, so it does no harm if an earlier leader still delivers, too. Outcomes go through the
 * shard's log, so only the attempts that are under way take memory. Belongs to the {@link
 * DeliveryActor}.
 */
final class ShardDeliveries {
  /** An attempt that takes longer no longer keeps others from beginning. */
  static final Duration SLOW = Duration.ofSeconds(1);

  /** The attempts of one shard that may be under way, slow ones included. */
  private static final int MAX_UNDER_WAY = 1_024;

  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(1));

  /** The actor's part. */
  interface Owner {
    /** Returns the number of attempts that a shard may have under way, slow ones aside. */
    int window();

    long nowMillis();

    long nowNanos();

    /** Makes an attempt. The result is why it has failed, or empty; it never fails itself. */
    CompletionStage<Optional<String>> attempt(Delivery delivery, SendSeen seen);

    /** Runs {@code next} in the actor, with the result of a request; empty if that has failed. */
    <T> void whenDone(CompletionStage<T> request, Consumer<Optional<T>> next);
  }

  private final Shard shard;
  private final Owner owner;

  /** When each attempt that has no outcome began, by its number, oldest first. */
  private final Map<Long, Long> attempts = new LinkedHashMap<>();

  /** The numbers of those, and of the attempts whose outcome the shard does not have yet. */
  private final Set<Long> underWay = new HashSet<>();

  private EndAttempts.Builder ended = EndAttempts.newBuilder();
  private boolean isLeader;
  private boolean isReading;
  private boolean isWriting;

  /** As the last read has said, unless something has changed since. */
  private long nextDue;

  ShardDeliveries(Shard shard, Owner owner) {
    this.shard = shard;
    this.owner = owner;
  }

  boolean isLeader() {
    return isLeader;
  }

  void setLeader(boolean leads) {
    isLeader = leads;
    noteChange();
  }

  /** Something may be due that the last read has not seen. */
  void noteChange() {
    nextDue = 0;
  }

  /** Begins what can begin now. Returns the time at which to call this again, at the latest. */
  long advance() {
    writeEnded();
    long due = Math.max(nextDue, shard.link().deliveries().nextAttempt());
    if (!isLeader || isReading || due == WaitingDeliveries.NEVER) {
      return WaitingDeliveries.NEVER;
    }
    long now = owner.nowMillis();
    if (due > now) {
      return due;
    }
    int room = room();
    if (room <= owner.window() / 4 || !shard.storesRows()) { // a read is worth several attempts
      return now + SLOW.toMillis() / 4;
    }
    isReading = true;
    nextDue = WaitingDeliveries.NEVER;
    ReadDue.Builder query = ReadDue.newBuilder().setNow(now).setLimit(room).addAllExcept(underWay);
    owner.whenDone(shard.readRows(Query.newBuilder().setDue(query)), this::onRead);
    return WaitingDeliveries.NEVER;
  }

  private int room() {
    long slowBefore = owner.nowNanos() - SLOW.toNanos();
    long slow = attempts.values().stream().takeWhile(began -> began - slowBefore < 0).count();
    return (int) Math.min(owner.window() - attempts.size() + slow, MAX_UNDER_WAY - underWay.size());
  }

  private void onRead(Optional<Reply> reply) {
    isReading = false;
    if (reply.isEmpty()) {
      nextDue = owner.nowMillis() + PAUSES.first().toMillis();
      return;
    }
    DueDeliveries due = reply.get().getDue();
    if (due.hasNextDue()) {
      nextDue = Math.min(nextDue, due.getNextDue());
    }
    SendSeen seen =
        SendSeen.newBuilder().setShard(shard.number()).setPassed(due.getPassed()).build();
    for (Delivery delivery : due.getDeliveriesList()) {
      if (isLeader && underWay.add(delivery.getId().getNumber())) {
        attempts.put(delivery.getId().getNumber(), owner.nowNanos());
        owner.whenDone(
            owner.attempt(delivery, seen), failure -> onAttempt(delivery, failure.orElseThrow()));
      }
    }
  }

  /** A timer needs no deletion: the write of its command has deleted it. */
  private void onAttempt(Delivery delivery, Optional<String> failure) {
    DeliveryId id = delivery.getId();
    attempts.remove(id.getNumber());
    if (failure.isPresent()) {
      long pause = PAUSES.pause(delivery.getFailures()).toMillis();
      ended.addFailed(
          FailedAttempt.newBuilder()
              .setId(id)
              .setNextAttempt(owner.nowMillis() + pause)
              .setWhy(failure.get()));
    } else if (id.hasReceiver()) {
      ended.addDelivered(id);
    } else {
      release(id);
    }
  }

  /** If the write fails, the attempts are made again, and find their receipts. */
  private void writeEnded() {
    if (isWriting || ended.getDeliveredCount() + ended.getFailedCount() == 0) {
      return;
    }
    EndAttempts outcomes = ended.build();
    ended = EndAttempts.newBuilder();
    isWriting = true;
    owner.whenDone(
        shard.write(Command.newBuilder().setEndAttempts(outcomes).build()),
        reply -> {
          isWriting = false;
          outcomes.getDeliveredList().forEach(this::release);
          outcomes.getFailedList().forEach(failed -> release(failed.getId()));
        });
  }

  private void release(DeliveryId id) {
    underWay.remove(id.getNumber());
    noteChange();
  }
}
