package io.troupe.protocols.quorum;

import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Quorums that are named one by one. Whether they intersect is checked by trying all sets, so there
 * are at most {@link #MEMBERS_MAX} members.
 *
 * @param members at least one, sorted, no duplicates
 * @param phase1 at least one set; whatever contains one of them is a quorum of phase 1
 * @param phase2 at least one set; whatever contains one of them is a quorum of phase 2
 */
public record Listed(List<NodeId> members, List<Set<NodeId>> phase1, List<Set<NodeId>> phase2)
    implements QuorumSystem {
  /** The largest number of members. It leaves 512 sets to try. */
  public static final int MEMBERS_MAX = 9;

  public Listed {
    members = Majority.sorted(members);
    if (members.size() > MEMBERS_MAX) {
      throw new IllegalArgumentException(
          "quorums of "
              + members.size()
              + " acceptors cannot be named one by one, only of "
              + MEMBERS_MAX
              + ": use a majority, weights or a grid");
    }
    if (phase1.isEmpty() || phase2.isEmpty()) {
      throw new IllegalArgumentException("each phase needs a quorum");
    }
    phase1 = known(phase1, members);
    phase2 = known(phase2, members);
    refuseIfSomeMiss(members, phase1, phase2);
  }

  private static List<Set<NodeId>> known(List<Set<NodeId>> quorums, List<NodeId> members) {
    for (Set<NodeId> quorum : quorums) {
      for (NodeId node : quorum) {
        if (!members.contains(node)) {
          throw new IllegalArgumentException(node + " is in a quorum, but is not an acceptor");
        }
      }
    }
    return quorums.stream().map(Set::copyOf).toList();
  }

  /**
   * Tries all sets. A set and the rest of the members have nobody in common. As more members never
   * make less of a quorum, it is enough to look at those pairs.
   */
  private static void refuseIfSomeMiss(
      List<NodeId> members, List<Set<NodeId>> phase1, List<Set<NodeId>> phase2) {
    for (int mask = 0; mask < 1 << members.size(); mask++) {
      List<NodeId> some = new ArrayList<>();
      List<NodeId> others = new ArrayList<>();
      for (int i = 0; i < members.size(); i++) {
        ((mask >> i & 1) == 1 ? some : others).add(members.get(i));
      }
      if (isQuorum(phase1, some) && isQuorum(phase2, others)) {
        throw new IllegalArgumentException(
            "quorum " + some + " of phase 1 has no acceptor in common with some quorum of phase 2");
      }
    }
  }

  private static boolean isQuorum(List<Set<NodeId>> quorums, Collection<NodeId> nodes) {
    return quorums.stream().anyMatch(nodes::containsAll);
  }

  @Override
  public boolean isPhase1Quorum(Collection<NodeId> nodes) {
    return isQuorum(phase1, nodes);
  }

  @Override
  public boolean isPhase2Quorum(Collection<NodeId> nodes) {
    return isQuorum(phase2, nodes);
  }
}
