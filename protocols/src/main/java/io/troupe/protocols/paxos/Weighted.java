package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;
import java.util.Map;

/**
 * Quorums of more than half of all weight, in the former package.
 *
 * @deprecated Use {@link io.troupe.protocols.quorum.Weighted}.
 */
@Deprecated
public final class Weighted implements QuorumSystem {
  public static final int MAX_WEIGHT = io.troupe.protocols.quorum.Weighted.MAX_WEIGHT;

  private final io.troupe.protocols.quorum.Weighted quorums;

  public Weighted(Map<NodeId, Integer> weights) {
    this.quorums = new io.troupe.protocols.quorum.Weighted(weights);
  }

  @Override
  public io.troupe.protocols.quorum.Weighted toQuorums() {
    return quorums;
  }

  @Override
  public String toString() {
    return quorums.toString();
  }
}
