package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.sharding.internal.base.RowLimits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tells which receipts a replica has had for {@link RowLimits#SHORT_RETENTION}, by a monotonic
 * clock. Followers measure too, so that a new leader knows the age. One thread observes, and any
 * may ask.
 */
final class AgedOffsets {
  /** Bounds the samples to 121, and makes a receipt wait that much longer at most. */
  private static final long SAMPLE_NANOS = Duration.ofSeconds(5).toNanos();

  /** The replica had all receipts up to this offset at that time. */
  private record Sample(long offset, long nanos) {}

  private final Deque<Sample> young = new ArrayDeque<>(0);
  private long sampled;
  private volatile long aged;

  /**
   * Takes note of the replica's newest receipt. If its offset has fallen, the state was replaced,
   * and the time begins again.
   *
   * @param nowNanos read after the offset
   */
  void observe(long newestOffset, long nowNanos) {
    if (newestOffset < sampled) {
      young.clear();
      sampled = 0;
      aged = 0;
    }
    while (!young.isEmpty()
        && nowNanos - young.getFirst().nanos() >= RowLimits.SHORT_RETENTION.toNanos()) {
      aged = young.removeFirst().offset();
    }
    if (newestOffset > sampled
        && (young.isEmpty() || nowNanos - young.getLast().nanos() >= SAMPLE_NANOS)) {
      young.addLast(new Sample(newestOffset, nowNanos));
      sampled = newestOffset;
    }
  }

  /** Takes the receipts up to an offset for old enough, in place of {@link #observe}. */
  void trust(long offset) {
    aged = offset;
  }

  /** Returns an offset up to which all receipts are old enough; 0 if none is known to be. */
  long upTo() {
    return aged;
  }
}
