package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.sharding.internal.common.Backoff;
import java.time.Duration;

/**
 * The time after a handicap in which a node takes no leaders back. It doubles whenever the handicap
 * returns afterwards: a link may flap, and a node may starve only while it leads. Not thread-safe.
 */
final class Probation {
  private static final Backoff TIMES = new Backoff(Duration.ofSeconds(20), Duration.ofMinutes(5));

  /** A handicap that comes so long after the last probation counts as the first. */
  private static final Duration FORGOTTEN = Duration.ofMinutes(10);

  private long count;
  private long untilNanos;

  /** Notes that the node has a handicap at this moment. */
  void renew(long nowNanos) {
    if (!lasts(nowNanos)) {
      count = nowNanos - untilNanos < FORGOTTEN.toNanos() ? count + 1 : 1;
    }
    untilNanos = nowNanos + TIMES.pause(count - 1).toNanos();
  }

  boolean lasts(long nowNanos) {
    return count > 0 && nowNanos - untilNanos < 0;
  }
}
