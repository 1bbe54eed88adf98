package io.troupe.sharding.internal.entity.hosting;

import java.util.function.LongSupplier;

/**
 * The time for which entities may run on this node: until then, the leader of their shard is
 * certain to be the only one. It is extended again and again while this node leads. Thread-safe.
 */
final class EntityLease {
  private final boolean isLimited;
  private final LongSupplier clock;
  private volatile long untilNanos = Long.MIN_VALUE;
  private volatile boolean hasEnded;

  /**
   * @param isLimited whether leaders have leases; if not, the time lasts until it is ended
   * @param clock by which they end
   */
  EntityLease(boolean isLimited, LongSupplier clock) {
    this.isLimited = isLimited;
    this.clock = clock;
  }

  /** Returns whether an entity may begin to handle a message now. */
  boolean lasts() {
    return !hasEnded && (!isLimited || clock.getAsLong() < untilNanos);
  }

  /** Returns whether another node may lead already. */
  boolean hasEnded() {
    return hasEnded;
  }

  /** This node is certain to be the only leader until then, by the clock. */
  void extendTo(long nanos) {
    untilNanos = nanos;
  }

  /** Another node may lead from now on. */
  void end() {
    hasEnded = true;
  }
}
