package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.Optional;
import java.util.Set;

/**
 * The message of a node that hears a quorum to the others, in each round of {@link Downing}.
 *
 * @param silent the nodes that it has not heard for {@code down-after}, while it heard a quorum
 * @param quarantinedBy the nodes that have quarantined it; empty below compatibility level 3
 * @param toEnd the node that is to end a {@linkplain Quarantines quarantine} between other nodes
 */
public record Report(Set<NodeId> silent, Set<NodeId> quarantinedBy, Optional<NodeId> toEnd) {
  public Report {
    silent = Set.copyOf(silent);
    quarantinedBy = Set.copyOf(quarantinedBy);
  }
}
