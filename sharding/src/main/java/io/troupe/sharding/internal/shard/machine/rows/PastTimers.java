package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import troupe.shaded.protobuf.ByteString;

/**
 * Remembers when timers were set whose times had passed, so that health counts their wait from
 * then. It is only in memory, and bounded. A timer that it lacks counts from its own time.
 */
final class PastTimers {
  private static final int MAX_TIMERS = 1_024;

  /** The times of the writes, by the timers' numbers. */
  private final Map<Long, Long> setAt = new HashMap<>();

  void add(long number, long writeMillis) {
    if (setAt.size() < MAX_TIMERS) {
      setAt.put(number, writeMillis);
    }
  }

  void remove(long number) {
    setAt.remove(number);
  }

  void clear() {
    setAt.clear();
  }

  /** Returns the earliest time from which an entry of an index has been both stored and due. */
  long firstWaitIn(Function<DuePlace, Optional<Map.Entry<DuePlace, ByteString>>> after) {
    long first = WaitingDeliveries.NEVER;
    Optional<DuePlace> next = after.apply(DuePlace.BEFORE_ALL).map(Map.Entry::getKey);
    while (next.isPresent() && setAt.containsKey(next.get().number())) {
      DuePlace place = next.get();
      first = Math.min(first, Math.max(place.time(), setAt.getOrDefault(place.number(), 0L)));
      next = after.apply(place).map(Map.Entry::getKey);
    }
    return Math.min(first, next.map(DuePlace::time).orElse(first));
  }
}
