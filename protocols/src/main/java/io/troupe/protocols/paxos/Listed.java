package io.troupe.protocols.paxos;

import io.troupe.protocols.Membership;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Set;

/**
 * Quorums that are named one by one, in the former package.
 *
 * @deprecated Use {@link io.troupe.protocols.quorum.Listed}.
 */
@Deprecated
public record Listed(Membership membership, List<Set<NodeId>> phase1, List<Set<NodeId>> phase2)
    implements QuorumSystem {
  public Listed {
    var checked = new io.troupe.protocols.quorum.Listed(membership.voters(), phase1, phase2);
    phase1 = checked.phase1();
    phase2 = checked.phase2();
  }

  @Override
  public io.troupe.protocols.quorum.Listed toQuorums() {
    return new io.troupe.protocols.quorum.Listed(membership.voters(), phase1, phase2);
  }
}
