package io.troupe.protocols.paxos;

import io.troupe.protocols.Membership;
import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.List;

/**
 * A system of quorums, in its former package.
 *
 * @deprecated Use {@link io.troupe.protocols.quorum.QuorumSystem}.
 */
@Deprecated
public sealed interface QuorumSystem permits Majority, Weighted, Flexible, Grid, Listed {
  /** Returns the same system as a type of {@code io.troupe.protocols.quorum}. */
  io.troupe.protocols.quorum.QuorumSystem toQuorums();

  default List<NodeId> acceptors() {
    return toQuorums().members();
  }

  default boolean isPhase1Quorum(Collection<NodeId> nodes) {
    return toQuorums().isPhase1Quorum(nodes);
  }

  default boolean isPhase2Quorum(Collection<NodeId> nodes) {
    return toQuorums().isPhase2Quorum(nodes);
  }

  static QuorumSystem majority(Collection<NodeId> members) {
    return new Majority(Membership.of(members));
  }
}
