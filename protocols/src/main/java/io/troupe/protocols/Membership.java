package io.troupe.protocols;

import io.troupe.protocols.quorum.Majority;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The voters of a group, of whom any majority is a quorum.
 *
 * @deprecated Use {@link Majority} to count, and {@link io.troupe.protocols.raft.Members} for the
 *     members of a Raft group.
 */
@Deprecated
public record Membership(List<NodeId> voters) {
  public Membership {
    voters = new Majority(voters).members();
  }

  public static Membership of(Collection<NodeId> voters) {
    return new Membership(List.copyOf(voters));
  }

  public boolean contains(NodeId node) {
    return voters.contains(node);
  }

  public List<NodeId> peersOf(NodeId self) {
    return new Majority(voters).peersOf(self);
  }

  public int quorumSize() {
    return new Majority(voters).size();
  }

  public boolean isQuorum(Collection<NodeId> nodes) {
    return new Majority(voters).isPhase2Quorum(nodes);
  }

  public long reachedByQuorum(ToLongFunction<NodeId> reached) {
    return new Majority(voters).reachedByQuorum(reached);
  }
}
