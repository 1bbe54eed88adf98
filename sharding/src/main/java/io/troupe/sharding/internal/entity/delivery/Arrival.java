package io.troupe.sharding.internal.entity.delivery;

import java.time.Duration;

/**
 * When a receiver that had nothing waiting got a delivery. If the node cannot keep up, recent
 * arrivals stay in memory and have room for their attempts, so that they pass all backlogs.
 * Arrivals are ordered from the oldest to the newest.
 *
 * @param nanos by the monotonic clock
 * @param number the delivery's
 */
record Arrival(long nanos, long number) implements Comparable<Arrival> {
  /** A delivery that waits for longer is part of a backlog. */
  private static final long RECENT_NANOS = Duration.ofSeconds(3).toNanos();

  private static final long STEP_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * The sends of one write count as a step older for each doubling of their number. So a write with
   * one send passes the writes with a thousand, also those that come just after it.
   *
   * @param earlier the arrivals that the same write has made before
   */
  static Arrival of(long nowNanos, long number, int earlier) {
    int doublings = Integer.SIZE - Integer.numberOfLeadingZeros(earlier);
    return new Arrival(nowNanos - doublings * STEP_NANOS, number);
  }

  /** For a delivery that has waited on disk, or has failed repeatedly. */
  static Arrival late(long nowNanos, long number) {
    return new Arrival(nowNanos - RECENT_NANOS, number);
  }

  /** Only the first send of a write can be brand-new. */
  boolean isBrandNew(long nowNanos) {
    return nowNanos - nanos < STEP_NANOS;
  }

  boolean isRecent(long nowNanos) {
    return nowNanos - nanos < RECENT_NANOS;
  }

  /** Of the sends of one write, the earlier counts as the newer. */
  @Override
  public int compareTo(Arrival other) {
    return nanos != other.nanos
        ? Long.signum(nanos - other.nanos)
        : Long.compare(other.number, number);
  }
}
