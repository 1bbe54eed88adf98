package io.troupe.simulator.group;

import io.troupe.simulator.VirtualTime;

/** Counts the operations that succeeded, and measures the longest time without one. */
public final class Successes {
  private final VirtualTime time;
  private long count;
  private long latestNanos;
  private long longestSilenceNanos;

  public Successes(VirtualTime time) {
    this.time = time;
  }

  /** An operation has succeeded now. */
  public void add() {
    count++;
    longestSilenceNanos = longestSilenceNanos();
    latestNanos = time.nowNanos();
  }

  public long count() {
    return count;
  }

  /** Returns the longest time without a success so far, from the start and until now. */
  public long longestSilenceNanos() {
    return Math.max(longestSilenceNanos, time.nowNanos() - latestNanos);
  }
}
