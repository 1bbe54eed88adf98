package io.troupe.protocols.quorum;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.List;

/**
 * Quorums of one size for phase 1 and of another for phase 2 (FPaxos §4). A small phase 2 makes
 * each decision cheap, but then phase 1 tolerates fewer failures.
 *
 * @param members at least one, sorted, no duplicates
 * @param phase1Size the number of members that make a quorum of phase 1
 * @param phase2Size the number of members that make a quorum of phase 2; both sizes together are
 *     more than there are members
 */
public record Flexible(List<NodeId> members, int phase1Size, int phase2Size)
    implements QuorumSystem {
  public Flexible {
    members = Majority.sorted(members);
    int all = members.size();
    String sizes = "quorums of " + phase1Size + " and " + phase2Size + " out of " + all;
    if (phase1Size < 1 || phase1Size > all || phase2Size < 1 || phase2Size > all) {
      throw new IllegalArgumentException(
          sizes + " acceptors: each needs at least 1 and at most all");
    }
    if (phase1Size + phase2Size <= all) {
      throw new IllegalArgumentException(
          sizes
              + " acceptors may have no acceptor in common; together they must be more than "
              + all);
    }
  }

  @Override
  public boolean isPhase1Quorum(Collection<NodeId> nodes) {
    return count(nodes) >= phase1Size;
  }

  @Override
  public boolean isPhase2Quorum(Collection<NodeId> nodes) {
    return count(nodes) >= phase2Size;
  }

  private long count(Collection<NodeId> nodes) {
    return members.stream().filter(nodes::contains).count();
  }
}
