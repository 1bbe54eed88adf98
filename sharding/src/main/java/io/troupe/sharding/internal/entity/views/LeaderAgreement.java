package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import java.time.Duration;
import java.util.List;

/**
 * Whether the leaders of all shards have declared a view with this leader's function. Stale rows
 * wait for that, or two releases that run side by side would replace each other's rows in turns.
 * Once reached, the agreement lasts for the leader's term. One thread.
 */
final class LeaderAgreement {
  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

  /** A rolling update of a small cluster takes less. */
  static final Duration PATIENCE = Duration.ofMinutes(10);

  private final long sinceNanos;
  private boolean isReached;
  private boolean isOverdue;
  private int checks;
  private long nextCheckNanos;

  LeaderAgreement(long nowNanos) {
    this.sinceNanos = nowNanos;
    this.nextCheckNanos = nowNanos;
  }

  boolean isReached() {
    return isReached;
  }

  boolean isOverdue() {
    return isOverdue;
  }

  long nextCheckNanos() {
    return nextCheckNanos;
  }

  /** Compares the view in the leader's shard with that in all shards. */
  void check(KeptView own, List<KeptViews> shards, long nowNanos) {
    isReached =
        shards.stream()
            .flatMap(shard -> shard.getViewsList().stream())
            .filter(it -> !it.getIsDropped() && !it.getIsWithdrawn())
            .filter(it -> it.getName().equals(own.getName()) && it.getType().equals(own.getType()))
            .allMatch(it -> it.getLeaderFunction() == own.getLeaderFunction());
    isOverdue = !isReached && nowNanos - sinceNanos >= PATIENCE.toNanos();
    nextCheckNanos = nowNanos + PAUSES.pause(++checks).toNanos();
  }
}
