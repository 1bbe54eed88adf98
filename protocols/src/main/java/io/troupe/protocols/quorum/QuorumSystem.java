package io.troupe.protocols.quorum;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Says which sets of nodes are enough for each of the two phases of consensus. Phase 1 finds out
 * what may have been decided: Paxos's prepare, Raft's elections. Phase 2 decides: Paxos's accept,
 * Raft's replication of log entries.
 *
 * <p>Every quorum of phase 1 has a node in common with every quorum of phase 2 (Howard, Malkhi and
 * Spiegelman, "Flexible Paxos", 2016, §3). Two quorums of the same phase need not intersect. The
 * constructors throw if a system would break this rule.
 */
public sealed interface QuorumSystem permits Majority, Joint, Weighted, Flexible, Grid, Listed {
  /** Returns all members, in a fixed order and without duplicates. */
  List<NodeId> members();

  /** Returns whether the members among {@code nodes} are a quorum of phase 1. */
  boolean isPhase1Quorum(Collection<NodeId> nodes);

  /** Returns whether the members among {@code nodes} are a quorum of phase 2. */
  boolean isPhase2Quorum(Collection<NodeId> nodes);

  /** Returns whether {@code refusing} leave too few members for a quorum of phase 1. */
  default boolean isPhase1Lost(Collection<NodeId> refusing) {
    return !isPhase1Quorum(membersWithout(refusing));
  }

  /** Returns whether {@code refusing} leave too few members for a quorum of phase 2. */
  default boolean isPhase2Lost(Collection<NodeId> refusing) {
    return !isPhase2Quorum(membersWithout(refusing));
  }

  /**
   * Returns the largest value that all nodes of some phase 2 quorum have reached. With {@code
   * matchIndex} as {@code reached}, that is the largest index a Raft leader may commit (§5.3).
   */
  default long reachedByQuorum(ToLongFunction<NodeId> reached) {
    List<NodeId> fastestFirst =
        members().stream()
            .sorted(
                (one, other) -> Long.compare(reached.applyAsLong(other), reached.applyAsLong(one)))
            .toList();
    Set<NodeId> fastest = new HashSet<>();
    for (NodeId node : fastestFirst) {
      fastest.add(node);
      if (isPhase2Quorum(fastest)) {
        return reached.applyAsLong(node);
      }
    }
    throw new IllegalStateException("all members together are not a quorum of " + this);
  }

  /** Returns whether {@code node} is a member. */
  default boolean contains(NodeId node) {
    return members().contains(node);
  }

  /** Returns all members but {@code self}. */
  default List<NodeId> peersOf(NodeId self) {
    return membersWithout(List.of(self));
  }

  private List<NodeId> membersWithout(Collection<NodeId> some) {
    return members().stream().filter(member -> !some.contains(member)).toList();
  }

  /** Returns a system in which any majority of {@code members} is a quorum, in both phases. */
  static Majority majority(Collection<NodeId> members) {
    return new Majority(List.copyOf(members));
  }
}
