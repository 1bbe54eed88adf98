package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.time.Duration;
import java.util.Comparator;

/**
 * The claim of a receiver to pass the backlogs of others. If the node cannot keep up, the first
 * arrivals stay in memory and have room for their attempts. The lowest rank comes first, and within
 * a rank the latest delivery. Waiting does not weaken a claim.
 *
 * <p>A rank comes from the index and not from a clock, so it outlasts a stall and a change of
 * leader. A shard sees only its own deliveries: if each send of a flood has a write and a receiver
 * of its own there, only the time sets another send apart.
 *
 * @param rank the doublings of the deliveries that wait for the receiver, or of the sends that were
 *     written together: 0 for one, 1 for two, 2 for up to four
 * @param place the delivery's
 * @param brandNewUntilNanos by the monotonic clock
 */
record Arrival(int rank, DuePlace place, long brandNewUntilNanos) implements Comparable<Arrival> {
  /** The number of ranks that count as few deliveries, and not as a backlog. */
  static final int RANKS_OF_FEW = 3;

  /** In place of a number of deliveries that is large or unknown. */
  static final int MANY = Integer.MAX_VALUE;

  private static final long BRAND_NEW_NANOS = Duration.ofMillis(250).toNanos();

  private static final Comparator<Arrival> ORDER =
      Comparator.comparingInt(Arrival::rank)
          .thenComparingLong(it -> -it.place().time())
          .thenComparingLong(it -> it.place().number())
          .thenComparingLong(Arrival::brandNewUntilNanos);

  static Arrival fresh(int deliveries, DuePlace place, long nowNanos) {
    return new Arrival(rankOf(deliveries), place, nowNanos + BRAND_NEW_NANOS);
  }

  /** For a delivery that has waited on disk. */
  static Arrival late(int deliveries, DuePlace place, long nowNanos) {
    return new Arrival(rankOf(deliveries), place, nowNanos);
  }

  private static int rankOf(int deliveries) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, deliveries) - 1);
  }

  /** Returns the claim of a receiver for which at least so many deliveries wait. */
  Arrival among(int deliveries) {
    return new Arrival(Math.max(rank, rankOf(deliveries)), place, brandNewUntilNanos);
  }

  boolean isOfFew() {
    return rank < RANKS_OF_FEW;
  }

  /** Only a single delivery, or the first send of a write, can be brand-new. */
  boolean isBrandNew(long nowNanos) {
    return rank == 0 && nowNanos - brandNewUntilNanos < 0;
  }

  @Override
  public int compareTo(Arrival other) {
    return ORDER.compare(this, other);
  }
}
