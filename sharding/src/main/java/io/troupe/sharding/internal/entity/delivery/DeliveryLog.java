package io.troupe.sharding.internal.entity.delivery;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why deliveries fail, at most once a second for each kind of message. */
final class DeliveryLog {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryLog.class);

  /** A send or a timer is logged at this failure. The first ones are usual in a failover. */
  private static final int FAILURE_TO_LOG = 3;

  private final LongSupplier clock;
  private final LeaderWork work;
  private final Map<String, Long> loggedNanos = new HashMap<>();

  DeliveryLog(LongSupplier clock, LeaderWork work) {
    this.work = work;
    this.clock = clock;
  }

  void attemptFailed(Delivery delivery, String why) {
    if (delivery.getFailures() + 1 == FAILURE_TO_LOG) {
      warn(
          "a {} for an entity of type {} has failed {} times, and is tried until it succeeds or is"
              + " dropped: {}",
          wordFor(delivery),
          Printable.of(EntityTypes.of(Attempts.receiverOf(delivery.getId()))),
          FAILURE_TO_LOG,
          Printable.of(why));
    }
  }

  private static String wordFor(Delivery delivery) {
    if (delivery.hasCall()) {
      return "call of " + delivery.getCall().getKind();
    }
    return delivery.getId().hasReceiver() ? "send" : "timer";
  }

  /** A call has failed for good, and no entity hears of it. */
  void callFailed(Delivery call, String why) {
    warn(
        "a {} for an entity of type {} has failed for good, and that type had no onResult for it:"
            + " {}",
        wordFor(call),
        Printable.of(EntityTypes.of(call.getId().getPersistenceId())),
        Printable.of(why));
  }

  /**
   * Returns a request to a shard. Its failure is logged also if this node leads no more by then.
   */
  <T> CompletionStage<T> watch(Shard shard, CompletionStage<T> request) {
    return request.whenComplete(
        (result, failure) -> {
          if (failure != null) {
            work.execute(() -> shardFailed(shard.number(), Stages.causeOf(failure)));
          }
        });
  }

  private void shardFailed(int shard, Throwable cause) {
    warn(
        "shard {} cannot read or update its sends and timers, which is tried again: {}",
        shard,
        Printable.of(cause.toString()));
  }

  private void warn(String message, Object... arguments) {
    long now = clock.getAsLong();
    Long last = loggedNanos.get(message);
    if (last == null || now - last >= TimeUnit.SECONDS.toNanos(1)) {
      loggedNanos.put(message, now);
      LOG.warn(message, arguments);
    }
  }
}
