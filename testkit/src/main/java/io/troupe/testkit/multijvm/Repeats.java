package io.troupe.testkit.multijvm;

import java.time.Duration;

/**
 * The times at which TCP tries a lost packet again: after 0.2 s, and then at intervals that double
 * up to two minutes. A sender does not notice that its link is back before the next of these times.
 */
final class Repeats {
  private static final long FIRST_NANOS = Duration.ofMillis(200).toNanos();
  private static final long LONGEST_NANOS = Duration.ofMinutes(2).toNanos();

  /** Zero while nothing is lost. */
  private long intervalNanos;

  private long nextNanos;

  /**
   * Tries to send, if it is time to.
   *
   * @param isLost whether the link loses packets now
   * @return how long until the next try; 0 if bytes pass
   */
  long attempt(boolean isLost, long nowNanos) {
    if (isWaiting() && nextNanos - nowNanos > 0) {
      return nextNanos - nowNanos;
    }
    intervalNanos = isLost ? Math.min(LONGEST_NANOS, Math.max(FIRST_NANOS, 2 * intervalNanos)) : 0;
    nextNanos = nowNanos + intervalNanos;
    return intervalNanos;
  }

  /** Returns whether something was lost, and has not passed since. */
  boolean isWaiting() {
    return intervalNanos > 0;
  }
}
