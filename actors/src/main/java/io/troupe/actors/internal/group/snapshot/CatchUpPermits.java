package io.troupe.actors.internal.group.snapshot;

import io.troupe.protocols.GroupId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets few replicas of a node get their state anew at the same time. A replica without a log that
 * says so gets a snapshot, and keeps in memory whatever is committed until it has read that. All
 * replicas of a node at once, after its disk was lost, would need more memory than there is, and as
 * much disk again at the leaders. So one that must wait does not answer its leader, which asks
 * again.
 *
 * <p>Thread-safe.
 */
public final class CatchUpPermits {
  static final int MAX = 2;

  /** After so long without a sign, such as when a leader has died, another replica is let in. */
  static final long PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

  private record Refill(long signNanos, boolean isRestoring) {}

  private final Map<GroupId, Refill> refills = new HashMap<>();

  /** Returns whether the replica of {@code group} may be filled now. */
  public synchronized boolean begin(GroupId group, long nowNanos) {
    refills.values().removeIf(it -> !it.isRestoring && nowNanos - it.signNanos >= PATIENCE_NANOS);
    if (refills.size() < MAX || refills.containsKey(group)) {
      refills.put(group, new Refill(nowNanos, false));
      return true;
    }
    return false;
  }

  /** A part of the snapshot has arrived. */
  public synchronized void goOn(GroupId group, long nowNanos) {
    refills.replace(group, new Refill(nowNanos, false));
  }

  /** The snapshot is complete, and the state is read from it, which may take long. */
  public synchronized void restore(GroupId group) {
    refills.replace(group, new Refill(0, true));
  }

  /** The replica has its state, or has stopped. */
  public synchronized void end(GroupId group) {
    refills.remove(group);
  }
}
