package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.Set;

/**
 * The message of a node to the others, in each round of {@link Downing}.
 *
 * @param silent the nodes that it has not heard for {@code down-after}, while it heard a quorum
 * @param quarantinedBy the nodes that have quarantined it
 * @param lowestMember the lowest uid in its Pekko Cluster; 0 if it is in none
 * @param uid of its ActorSystem
 * @param outsiders the nodes that it hears, and that are no members of its Pekko Cluster
 * @param excluded the uids of the ActorSystems that it has quarantined, or knows to be downed
 * @param lacksQuorum whether it hears no quorum. Then only {@code excluded} counts
 */
public record PeerReport(
    Set<NodeId> silent,
    Set<NodeId> quarantinedBy,
    long lowestMember,
    long uid,
    Set<NodeId> outsiders,
    Set<Long> excluded,
    boolean lacksQuorum) {
  public PeerReport {
    silent = Set.copyOf(silent);
    quarantinedBy = Set.copyOf(quarantinedBy);
    outsiders = Set.copyOf(outsiders);
    excluded = Set.copyOf(excluded);
  }
}
