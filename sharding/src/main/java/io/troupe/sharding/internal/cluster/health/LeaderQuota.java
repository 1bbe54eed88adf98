package io.troupe.sharding.internal.cluster.health;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Says how many of the shards that the table gives a cold node the others may spread to it: none
 * until it is ready and warm, then one, and twice as many in each further two seconds. Thread-safe.
 */
public final class LeaderQuota {
  private static final Duration DOUBLING = Duration.ofSeconds(2);

  /** By then the quota would be 256, and grow faster than the other nodes hand shards over. */
  private static final Duration END = DOUBLING.multipliedBy(8);

  /** The quota begins to grow after this time, whatever the node still waits for. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final boolean isCold;
  private CompletableFuture<?> warmUp = CompletableFuture.completedFuture(true);
  private OptionalLong firstAskedNanos = OptionalLong.empty();
  private OptionalLong growsSinceNanos = OptionalLong.empty();

  /**
   * @param isCold if not, the node has no quota
   */
  public LeaderQuota(boolean isCold) {
    this.isCold = isCold;
  }

  /** Returns whether the node's JVM has yet to run the code of a leader, in a store that serves. */
  public boolean isCold() {
    return isCold;
  }

  /** Holds the quota at 0 until a warm-up has ended, unless the quota grows already. */
  public synchronized void await(CompletionStage<?> running) {
    warmUp = running.toCompletableFuture();
  }

  /**
   * Returns the quota; empty if the node takes all its shards.
   *
   * @param hasStarted whether the node has got all that it waits for before it is first ready
   */
  synchronized OptionalInt at(long nowNanos, boolean hasStarted) {
    if (!isCold) {
      return OptionalInt.empty();
    }
    firstAskedNanos = OptionalLong.of(firstAskedNanos.orElse(nowNanos));
    if (growsSinceNanos.isEmpty()) {
      boolean isPatient = nowNanos - firstAskedNanos.getAsLong() < PATIENCE.toNanos();
      if (isPatient && !(hasStarted && warmUp.isDone())) {
        return OptionalInt.of(0);
      }
      growsSinceNanos = OptionalLong.of(nowNanos);
    }
    long grownNanos = nowNanos - growsSinceNanos.getAsLong();
    return grownNanos < END.toNanos()
        ? OptionalInt.of((int) Math.pow(2, (double) grownNanos / DOUBLING.toNanos()))
        : OptionalInt.empty();
  }
}
