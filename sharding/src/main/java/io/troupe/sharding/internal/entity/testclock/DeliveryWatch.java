package io.troupe.sharding.internal.entity.testclock;

import static io.troupe.sharding.internal.entity.testclock.Restless.await;

import io.troupe.sharding.internal.cluster.maintenance.Rest;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.ReadStuck;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import io.troupe.sharding.internal.shard.machine.rows.WaitCause;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges the sends, timers and calls while some time passes, and finds those that would never end.
 */
final class DeliveryWatch {
  /** A delivery is given up after so many failures, whose pauses take about 12 minutes. */
  private static final int MAX_FAILURES = 20;

  /** A test may want to see a call through the outage of another system, of a day or so. */
  private static final int MAX_FAILURES_OF_CALL = 2_000;

  /** The most that one timer may fire at one instant, such as to catch up. */
  private static final int MAX_FIRINGS = 1_000;

  /** The most sends from one entity to another at one instant. */
  private static final int MAX_SENDS = 10_000;

  private static final int FAILING_IN_READ = 100;

  /**
   * An entity that keeps a command stashed for so long in real time is taken to wait for a later
   * timer, and not for a reply.
   */
  private static final Duration FIRST_WAIT_FOR_STASH = Duration.ofSeconds(1);

  /** At each later stop, the entity has so long to take the command after all. */
  private static final Duration LATER_WAIT_FOR_STASH = Duration.ofMillis(50);

  /** The deliveries with one name that were seen under way; their numbers grow. */
  private record Series(long lastNumber, int count) {}

  /** By their ids without a number, at the present stop. */
  private final Map<DeliveryId, Series> seen = new HashMap<>();

  /** The failures that a delivery had before it was first seen to fail, by its number. */
  private Map<Long, Integer> earlierFailures = Map.of();

  private Set<Long> stashed = Set.of();
  private long stashWaitEndNanos = System.nanoTime();

  /** Call it when the clock has moved. */
  void nextStop() {
    seen.clear();
    waitForStash(LATER_WAIT_FOR_STASH);
  }

  private void waitForStash(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    stashWaitEndNanos = end - stashWaitEndNanos > 0 ? end : stashWaitEndNanos;
  }

  /** Returns if the leaders have no work left at this time of day. */
  void check(Rest rest) throws Restless {
    for (Delivery attempt : rest.attempts()) {
      count(attempt);
    }
    if (rest.isBusy() || !rest.attempts().isEmpty()) {
      waitForStash(LATER_WAIT_FOR_STASH);
      throw Restless.forNow(
          rest.attempts().isEmpty()
              ? "a shard still works on its outbox messages, timers or keys"
              : nameOf(rest.attempts().get(0)) + " is still on its way");
    }
    Set<Long> now =
        rest.stashed().stream().map(it -> it.getId().getNumber()).collect(Collectors.toSet());
    if (!stashed.containsAll(now)) {
      waitForStash(FIRST_WAIT_FOR_STASH);
    }
    stashed = now;
    if (!now.isEmpty() && System.nanoTime() - stashWaitEndNanos < 0) {
      throw Restless.forNow(nameOf(rest.stashed().get(0)) + " is stashed");
    }
  }

  private void count(Delivery delivery) throws Restless {
    DeliveryId id = delivery.getId();
    Series series =
        seen.merge(
            seriesOf(delivery),
            new Series(id.getNumber(), 1),
            (known, one) ->
                one.lastNumber() > known.lastNumber()
                    ? new Series(one.lastNumber(), known.count() + 1)
                    : known);
    int limit = id.hasReceiver() || delivery.hasCall() ? MAX_SENDS : MAX_FIRINGS;
    if (series.count() > limit) {
      throw Restless.forGood(
          "%s was made anew more than %d times at this instant: end the loop, or give it a delay"
              .formatted(nameOf(delivery), limit));
    }
  }

  /** Most calls have random names, so all calls of one kind from one entity are a series. */
  private static DeliveryId seriesOf(Delivery delivery) {
    DeliveryId.Builder series = delivery.getId().toBuilder().clearNumber();
    return (delivery.hasCall() ? series.setReceiver(delivery.getCall().getKind()) : series).build();
  }

  /** Returns unless a delivery has failed too often. Call it when the leaders are idle. */
  void checkFailures(List<Shard> shards) throws Restless {
    Map<Long, Integer> failing = new HashMap<>();
    for (Shard shard : shards) {
      for (Delivery delivery : failingIn(shard)) {
        long number = delivery.getId().getNumber();
        int earlier = earlierFailures.getOrDefault(number, delivery.getFailures() - 1);
        failing.put(number, earlier);
        if (delivery.getFailures() - earlier >= maxFailuresOf(delivery)) {
          throw Restless.forGood(
              "%s has failed %d times: %s"
                  .formatted(nameOf(delivery), delivery.getFailures(), delivery.getLastFailure()));
        }
      }
    }
    earlierFailures = failing;
  }

  private static int maxFailuresOf(Delivery delivery) {
    boolean isUpToOtherSystem =
        CallRows.isOpen(delivery)
            && !delivery.getCall().getPause().hasUnusableInRun()
            && WaitCause.of(delivery) != WaitCause.NOT_SERVED;
    return isUpToOtherSystem ? MAX_FAILURES_OF_CALL : MAX_FAILURES;
  }

  private static List<Delivery> failingIn(Shard shard) throws Restless {
    if (shard.link().deliveries().failing() == 0) {
      return List.of();
    }
    Query.Builder query =
        Query.newBuilder().setStuck(ReadStuck.newBuilder().setLimit(FAILING_IN_READ));
    return await(shard.readRows(query)).getDeliveries().getDeliveriesList().stream()
        .filter(it -> it.getFailures() > 0 && WaitCause.of(it) != WaitCause.STASHED)
        .toList();
  }

  private static String nameOf(Delivery delivery) {
    DeliveryId id = delivery.getId();
    if (delivery.hasCall()) {
      return "the call '%s' of %s".formatted(delivery.getCall().getKind(), id.getPersistenceId());
    }
    return id.hasReceiver()
        ? "the outbox message from %s to %s".formatted(id.getPersistenceId(), id.getReceiver())
        : "the timer '%s' of %s".formatted(id.getTimer(), id.getPersistenceId());
  }
}
