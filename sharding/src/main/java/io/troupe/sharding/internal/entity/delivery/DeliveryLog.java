package io.troupe.sharding.internal.entity.delivery;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why deliveries fail on a node. A warning about a retry is not repeated within a second or a
 * minute.
 */
final class DeliveryLog {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryLog.class);

  /** A send or a timer is logged at this failure. The first ones are usual in a failover. */
  private static final int FAILURE_TO_LOG = 3;

  private static final Duration QUIET = Duration.ofSeconds(1);

  /** In an outage of another system, each new call of its kind fails in the same way. */
  private static final Duration QUIET_IN_OUTAGE = Duration.ofMinutes(1);

  private static final int MAX_TOPICS = 1_024;

  /** A message, and the kind of call that it is about, if any. */
  private record Topic(String message, String kind) {}

  private final LongSupplier clock;
  private final LeaderWork work;
  private final Map<Topic, Long> quietUntilNanos = new HashMap<>();

  DeliveryLog(LongSupplier clock, LeaderWork work) {
    this.work = work;
    this.clock = clock;
  }

  void attemptFailed(Delivery delivery, String why) {
    String kind = delivery.getCall().getKind();
    if (delivery.getFailures() + 1 != FAILURE_TO_LOG) {
      return;
    } else if (CallRows.isOpen(delivery)) {
      warn(
          kind,
          QUIET_IN_OUTAGE,
          "a call of {} has failed {} times, and has no outcome yet. `troupe deliveries --call {}`"
              + " lists all that fail: {}",
          Printable.of(kind),
          FAILURE_TO_LOG,
          Printable.of(kind),
          Printable.of(why));
    } else {
      warn(
          kind,
          QUIET,
          "{} for an entity of type {} has failed {} times, and is tried until it succeeds or is"
              + " dropped: {}",
          wordFor(delivery),
          Printable.of(EntityTypes.of(Attempts.receiverOf(delivery.getId()))),
          FAILURE_TO_LOG,
          Printable.of(why));
    }
  }

  private static String wordFor(Delivery delivery) {
    if (delivery.hasCall()) {
      return "the outcome of a call of " + Printable.of(delivery.getCall().getKind());
    }
    return delivery.getId().hasReceiver() ? "an outbox message" : "a timer";
  }

  /** A call has failed for good, and no entity hears of it. This line is all that is left of it. */
  void callFailed(Delivery call, String why) {
    LOG.warn(
        "the call {} of {} with the key {} has failed for good, and its entity's type had no"
            + " onResult for it: {}",
        Printable.of(call.getCall().getKind()),
        Printable.of(call.getId().getPersistenceId()),
        Printable.of(call.getCall().getKey()),
        Printable.of(why));
  }

  /**
   * Returns a request to a shard. Its failure is logged also if this node leads no more by then.
   */
  <T> CompletionStage<T> watch(Shard shard, CompletionStage<T> request) {
    return request.whenComplete((result, failure) -> {
      if (failure != null) {
        work.execute(() -> shardFailed(shard.number(), Stages.causeOf(failure)));
      }
    });
  }

  private void shardFailed(int shard, Throwable cause) {
    warn(
        "",
        QUIET,
        "shard {} cannot read or update its outbox messages and timers, which is tried again: {}",
        shard,
        Printable.of(cause.toString()));
  }

  private void warn(String kind, Duration quiet, String message, Object... arguments) {
    long now = clock.getAsLong();
    quietUntilNanos.values().removeIf(until -> now - until >= 0);
    if (quietUntilNanos.size() < MAX_TOPICS
        && quietUntilNanos.putIfAbsent(new Topic(message, kind), now + quiet.toNanos()) == null) {
      LOG.warn(message, arguments);
    }
  }
}
