package io.troupe.sharding.internal.cluster.fitness;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.OptionalLong;

/**
 * Judges by the delays of this node's last ticks whether its process is starved. One long pause
 * delays only one tick. Not thread-safe.
 */
final class Lateness {
  /** Pekko's scheduler alone delays a tick by up to 20 ms. */
  private static final long LATE_MILLIS = 50;

  private static final int TICKS = 15;
  private static final int TIMES_AS_LATE = 2;

  /** Covers the time in which the other nodes notice a load that has come to all. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final long[] millis = new long[TICKS];
  private long[] sorted = new long[TICKS];
  private int next;
  private OptionalLong worseSinceNanos = OptionalLong.empty();

  /**
   * Takes the delay of a tick.
   *
   * @param others the last notes of the other nodes
   */
  void look(Duration delay, Collection<FitnessNote> others, long nowNanos) {
    millis[next] = Math.max(0, delay.toMillis());
    next = (next + 1) % TICKS;
    sorted = millis.clone();
    Arrays.sort(sorted);
    long better =
        others.stream().filter(it -> it.lateMillis() <= medianMillis() / TIMES_AS_LATE).count();
    worseSinceNanos =
        isLate() && 2 * better > others.size()
            ? OptionalLong.of(worseSinceNanos.orElse(nowNanos))
            : OptionalLong.empty();
  }

  private long medianMillis() {
    return sorted[TICKS / 2];
  }

  /**
   * Returns the delay that a quarter of the ticks have reached. Other nodes compare their median
   * with it, so that of equally slow nodes none seems worse.
   */
  long oftenMillis() {
    return sorted[TICKS - 1 - TICKS / 4];
  }

  /** Returns whether any of the last ticks was late, so that more ticks are worth their cost. */
  boolean isInDoubt() {
    return sorted[TICKS - 1] >= LATE_MILLIS;
  }

  /** Returns whether most ticks are late, whatever those of the other nodes are. */
  boolean isLate() {
    return medianMillis() >= LATE_MILLIS;
  }

  /** Returns whether this node is much later than most others. */
  boolean seemsStarved() {
    return worseSinceNanos.isPresent();
  }

  /** Returns whether this node has seemed starved for some seconds on end. */
  boolean isStarved(long nowNanos) {
    return nowNanos - worseSinceNanos.orElse(nowNanos) >= PATIENCE.toNanos();
  }
}
