package io.troupe.protocols.paxos;

import io.troupe.protocols.Membership;

/**
 * Quorums of one size for each phase, in the former package.
 *
 * @deprecated Use {@link io.troupe.protocols.quorum.Flexible}.
 */
@Deprecated
public record Flexible(Membership membership, int phase1Size, int phase2Size)
    implements QuorumSystem {
  public Flexible {
    var checked =
        new io.troupe.protocols.quorum.Flexible(membership.voters(), phase1Size, phase2Size);
    phase1Size = checked.phase1Size();
    phase2Size = checked.phase2Size();
  }

  @Override
  public io.troupe.protocols.quorum.Flexible toQuorums() {
    return new io.troupe.protocols.quorum.Flexible(membership.voters(), phase1Size, phase2Size);
  }
}
