package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.sharding.internal.base.Backoff;
import java.time.Duration;

/**
 * The time after a handicap in which a node takes no leaders back. It doubles whenever the handicap
 * returns afterwards: a link may flap, and a node may starve only while it leads. Not thread-safe.
 */
final class Probation {
  private final Backoff times;
  private final Duration forgotten;
  private long count;
  private long untilNanos;

  /**
   * @param forgotten a handicap that comes so long after the last probation counts as the first
   */
  Probation(Backoff times, Duration forgotten) {
    this.times = times;
    this.forgotten = forgotten;
  }

  /** Notes that the node has a handicap at this moment. */
  void renew(long nowNanos) {
    if (!lasts(nowNanos)) {
      count = nowNanos - untilNanos < forgotten.toNanos() ? count + 1 : 1;
    }
    untilNanos = nowNanos + times.pause(count - 1).toNanos();
  }

  boolean lasts(long nowNanos) {
    return count > 0 && nowNanos - untilNanos < 0;
  }
}
