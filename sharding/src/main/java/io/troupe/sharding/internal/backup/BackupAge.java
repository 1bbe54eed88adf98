package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.Surroundings;
import io.troupe.sharding.internal.proto.ring.BackupState;
import io.troupe.sharding.internal.proto.ring.GoodBackup;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The age of the last good backup. This node measures it by its monotonic clock from when it hears
 * of the backup, so the time of day of other nodes does not matter. Only of a backup that it finds
 * when it starts does it take the time. Thread-safe.
 */
final class BackupAge {
  private final Surroundings surroundings;
  private @Nullable GoodBackup last;

  /** The moment of {@link #last}; without one, the time at which this object was made. */
  private long sinceNanos;

  private boolean isFollowing;

  BackupAge(Surroundings surroundings) {
    this.surroundings = surroundings;
    this.sinceNanos = surroundings.nanoTime();
  }

  /**
   * Takes the next state of the ring group.
   *
   * @param isCurrent whether the group has answered this node since it started
   */
  synchronized void update(BackupState state, boolean isCurrent) {
    GoodBackup good = state.getLastGood();
    if (state.hasLastGood() && !good.equals(last)) {
      long ageMillis =
          isFollowing
              ? good.getTookMillis()
              : Math.max(0, surroundings.currentTimeMillis() - good.getMillis());
      sinceNanos = surroundings.nanoTime() - Duration.ofMillis(ageMillis).toNanos();
      last = good;
    }
    isFollowing = isCurrent;
  }

  /** Returns the age; empty if there was no good backup. */
  synchronized Optional<Duration> ofLastGood() {
    return last == null ? Optional.empty() : Optional.of(withoutBackup());
  }

  /** Returns the age, or how long this node has run if there was no good backup. */
  synchronized Duration withoutBackup() {
    return Duration.ofNanos(surroundings.nanoTime() - sinceNanos);
  }
}
