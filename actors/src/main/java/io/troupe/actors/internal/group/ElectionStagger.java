package io.troupe.actors.internal.group;

/**
 * Spreads the elections of a node's groups at rest over time, when they lose their leaders
 * together. Elections that all run at once all end late, also those that somebody waits for.
 * Thread-safe.
 */
public final class ElectionStagger {
  /** The number of elections that begin at once. */
  private static final int AT_ONCE = 100;

  /** The time between two further ones, which is more than one takes of a core. */
  private static final long GAP_NANOS = 1_000_000;

  private long nextNanos;

  public ElectionStagger(long nowNanos) {
    this.nextNanos = nowNanos - AT_ONCE * GAP_NANOS;
  }

  /** Returns how long the next group waits with its election. Those that ask first go first. */
  public synchronized long nextDelayNanos(long nowNanos) {
    nextNanos = Math.max(nextNanos, nowNanos - AT_ONCE * GAP_NANOS) + GAP_NANOS;
    return Math.max(0, nextNanos - nowNanos);
  }
}
