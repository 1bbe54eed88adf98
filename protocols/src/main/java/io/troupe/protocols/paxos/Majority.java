package io.troupe.protocols.paxos;

import io.troupe.protocols.Membership;

/**
 * Quorums of any majority, in the former package.
 *
 * @deprecated Use {@link io.troupe.protocols.quorum.Majority}.
 */
@Deprecated
public record Majority(Membership membership) implements QuorumSystem {

  @Override
  public io.troupe.protocols.quorum.Majority toQuorums() {
    return new io.troupe.protocols.quorum.Majority(membership.voters());
  }
}
