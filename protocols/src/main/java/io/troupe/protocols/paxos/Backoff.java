package io.troupe.protocols.paxos;

import java.util.random.RandomGenerator;

/**
 * Draws how long a proposer waits after it was rejected. The pause lies between the shortest one
 * and a limit that doubles with each rejection in a row, up to the longest pause. Proposers that
 * draw at random do not reject each other for ever (§2.4 elects a distinguished proposer for that;
 * FLP says that some such thing is needed). Not thread-safe.
 */
public final class Backoff {
  private final long minNanos;
  private final long maxNanos;
  private final RandomGenerator random;
  private long limitNanos;

  /**
   * Creates a back-off.
   *
   * @param minNanos the shortest pause, at least 1
   * @param maxNanos the longest pause, at least twice that
   */
  public Backoff(long minNanos, long maxNanos, RandomGenerator random) {
    if (minNanos < 1 || maxNanos < 2 * minNanos || minNanos > Long.MAX_VALUE / 4) {
      throw new IllegalArgumentException(
          "invalid back-off from "
              + minNanos
              + " ns to "
              + maxNanos
              + " ns: the minimum must be positive, and the maximum at least twice as long");
    }
    this.minNanos = minNanos;
    this.maxNanos = maxNanos;
    this.random = random;
    this.limitNanos = 2 * minNanos;
  }

  /** Returns the pause after one more rejection. */
  public long nextNanos() {
    long pause = minNanos + random.nextLong(limitNanos - minNanos);
    limitNanos = limitNanos > maxNanos / 2 ? maxNanos : 2 * limitNanos;
    return pause;
  }
}
