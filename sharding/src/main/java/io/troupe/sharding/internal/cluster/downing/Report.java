package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.Optional;
import java.util.Set;

/**
 * The message of a node that hears a quorum to the others, in each round of {@link Downing}.
 *
 * @param silent the nodes that it has not heard for {@code down-after}, while it heard a quorum
 * @param quarantinedBy the nodes that have quarantined it; empty below compatibility level 3
 * @param quarantinedByUids the members that have quarantined it before it learned which nodes they
 *     are; empty below compatibility level 4
 * @param toEnd the node that is to end a {@linkplain Quarantines quarantine} between other nodes
 */
public record Report(
    Set<NodeId> silent,
    Set<NodeId> quarantinedBy,
    Set<Long> quarantinedByUids,
    Optional<NodeId> toEnd) {
  public Report {
    silent = Set.copyOf(silent);
    quarantinedBy = Set.copyOf(quarantinedBy);
    quarantinedByUids = Set.copyOf(quarantinedByUids);
  }
}
