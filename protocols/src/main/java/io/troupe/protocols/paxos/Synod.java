package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.List;

/**
 * The nodes that take part in one decision, under the former name.
 *
 * @deprecated Use {@link SynodMembers}.
 */
@Deprecated
public record Synod(QuorumSystem quorums, List<NodeId> learners) {
  public Synod {
    learners = new SynodMembers(quorums.toQuorums(), learners).learners();
  }

  public static Synod of(Collection<NodeId> members) {
    return new Synod(QuorumSystem.majority(members), List.copyOf(members));
  }

  public List<NodeId> acceptors() {
    return quorums.acceptors();
  }

  /** Returns the same nodes as the roles take them. */
  public SynodMembers toSynodMembers() {
    return new SynodMembers(quorums.toQuorums(), learners);
  }
}
