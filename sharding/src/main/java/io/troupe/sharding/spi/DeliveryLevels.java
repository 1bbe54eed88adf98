package io.troupe.sharding.spi;

import io.troupe.sharding.internal.proto.rows.CallsOfKind;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.rows.CallKinds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The outbox messages, timers and calls that wait in the shards that one node leads. The counts of
 * all nodes add up to those of the store, except for shards that are between two leaders.
 *
 * @param timers also those that are not due yet
 * @param failing the outbox messages, timers and calls whose last attempt has failed
 * @param oldestDueAge how long the oldest of them has been due, by this node's clock; zero if none
 *     is due. An outbox message and a call are due from their writes on, but a paused call does not
 *     count
 * @param calls by kind: those that this node serves, that wait, or that a pause names
 */
public record DeliveryLevels(
    long sends, long timers, long failing, Duration oldestDueAge, Map<String, Calls> calls) {
  /** Nothing waits. */
  public static final DeliveryLevels NONE = new DeliveryLevels(0, 0, 0, Duration.ZERO, Map.of());

  /** The calls of one kind. The failing ones are among those that wait. */
  public record Calls(long waiting, long failing, boolean isPaused) {
    public static final Calls NONE = new Calls(0, 0, false);

    public Calls plus(Calls other) {
      return new Calls(
          waiting + other.waiting, failing + other.failing, isPaused || other.isPaused);
    }
  }

  public DeliveryLevels {
    calls = Map.copyOf(calls);
  }

  static DeliveryLevels of(
      WaitingDeliveries led, List<StoredCalls> shards, Set<String> served, long nowMillis) {
    Map<String, Calls> calls = new TreeMap<>();
    served.forEach(kind -> calls.put(kind, Calls.NONE));
    for (StoredCalls shard : shards) {
      CallKinds.namedIn(shard.getPaused()).forEach(kind -> calls.putIfAbsent(kind, Calls.NONE));
      for (CallsOfKind it : shard.getKindsList()) {
        calls.merge(it.getKind(), new Calls(it.getWaiting(), it.getFailing(), false), Calls::plus);
      }
    }
    for (StoredCalls shard : shards) {
      calls.replaceAll(
          (kind, sum) -> sum.plus(new Calls(0, 0, CallKinds.isPaused(shard.getPaused(), kind))));
    }
    long timers = led.timers() - shards.stream().mapToLong(StoredCalls::getWaiting).sum();
    return new DeliveryLevels(
        led.sends(), Math.max(0, timers), led.failing(), led.oldestAge(nowMillis), calls);
  }
}
