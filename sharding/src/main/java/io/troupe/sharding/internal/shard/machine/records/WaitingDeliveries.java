package io.troupe.sharding.internal.shard.machine.records;

import java.time.Duration;

/**
 * The sends and timers that wait in one shard. Times count milliseconds since 1970.
 *
 * @param failing the number of those whose last attempt has failed
 * @param oldestDue the earliest time at which one of them is or was due; {@link #NEVER} if none
 *     waits. It may lie in the future, for a timer
 * @param nextAttempt when {@code ReadDue} gives the first of them; {@link #NEVER} if none waits
 */
public record WaitingDeliveries(
    long sends, long timers, long failing, long oldestDue, long nextAttempt) {
  public static final long NEVER = Long.MAX_VALUE;
  public static final WaitingDeliveries NONE = new WaitingDeliveries(0, 0, 0, NEVER, NEVER);

  /** Returns those of this shard and of another together. */
  public WaitingDeliveries plus(WaitingDeliveries other) {
    return new WaitingDeliveries(
        sends + other.sends,
        timers + other.timers,
        failing + other.failing,
        Math.min(oldestDue, other.oldestDue),
        Math.min(nextAttempt, other.nextAttempt));
  }

  /** Returns how long the oldest one has been due; zero if none is due. */
  public Duration oldestAge(long nowMillis) {
    return Duration.ofMillis(oldestDue < nowMillis ? nowMillis - oldestDue : 0);
  }
}
