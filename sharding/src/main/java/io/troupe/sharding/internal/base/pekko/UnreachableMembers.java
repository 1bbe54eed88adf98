package io.troupe.sharding.internal.base.pekko;

import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.Reachability;

/**
 * Finds the members that are unreachable by the present gossip. If a member quarantines another and
 * is then removed, Pekko publishes no {@code ReachableMember} for the other one, and {@link
 * Cluster#state} shows it as unreachable for good.
 */
public final class UnreachableMembers {
  private UnreachableMembers() {}

  /** Returns the unreachable members of a state of this cluster. */
  public static Set<Member> of(Cluster cluster, CurrentClusterState state) {
    Reachability reachability = cluster.readView().reachability();
    return state.getUnreachable().stream()
        .filter(member -> !reachability.isReachable(member.uniqueAddress()))
        .collect(Collectors.toSet());
  }
}
