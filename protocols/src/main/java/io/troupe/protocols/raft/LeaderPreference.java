package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import io.troupe.protocols.NodeId;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when the leader of a group offers its leadership to the node that should have it.
 *
 * <p>Not thread-safe.
 */
@InternalApi
public final class LeaderPreference {
  private final NodeId self;
  private final Supplier<Optional<NodeId>> preferred;
  private final long settleNanos;
  private final long intervalNanos;
  private boolean isLeader;
  private long nextOfferNanos;

  /**
   * Creates the preference of a replica that does not lead yet.
   *
   * @param preferred the node that should lead; it may change
   * @param settleNanos the time from an election to the first offer, in which the new leader learns
   *     which followers are up to date
   * @param intervalNanos the time between two offers, and from now to the first
   */
  public LeaderPreference(
      NodeId self,
      Supplier<Optional<NodeId>> preferred,
      long settleNanos,
      long intervalNanos,
      long nowNanos) {
    this.self = self;
    this.preferred = preferred;
    this.settleNanos = settleNanos;
    this.intervalNanos = intervalNanos;
    this.nextOfferNanos = nowNanos + intervalNanos;
  }

  /** Records who leads the group now. */
  public void leaderIs(Optional<NodeId> leader, long nowNanos) {
    isLeader = leader.equals(Optional.of(self));
    if (isLeader) {
      nextOfferNanos = Math.max(nextOfferNanos, nowNanos + settleNanos);
    }
  }

  /** Returns when the next offer is due: never, unless this node leads in another's place. */
  public long dueNanos() {
    return successor().isPresent() ? nextOfferNanos : Long.MAX_VALUE;
  }

  /** Returns the node to offer the leadership to, if an offer is due, and counts it as made. */
  public Optional<NodeId> takeOffer(long nowNanos) {
    if (nowNanos < dueNanos()) {
      return Optional.empty();
    }
    nextOfferNanos = nowNanos + intervalNanos;
    return successor();
  }

  private Optional<NodeId> successor() {
    return isLeader ? preferred.get().filter(node -> !node.equals(self)) : Optional.empty();
  }
}
