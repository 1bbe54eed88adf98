package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader for a replica that hears none, because it is no member, or was away while the
 * group moved to other nodes. Whoever was asked last may know better; else the next member is
 * asked. Belongs to the replica actor.
 */
final class LeaderSearch {
  private final NodeId self;
  private final Supplier<Members> members;
  private @Nullable NodeId guess;

  /** Nodes that may have the group now, beside the members that the replica knows. */
  private List<NodeId> suggested = List.of();

  /** The node that is known to lead because it answered. */
  private @Nullable NodeId known;

  /** Whether somebody has named the node that is guessed. */
  private boolean isNamed;

  /**
   * @param members those that the replica knows
   */
  LeaderSearch(NodeId self, Supplier<Members> members) {
    this.self = self;
    this.members = members;
  }

  /** Returns whom to ask; empty if this replica is a member, and nobody has named a leader. */
  Optional<NodeId> guess() {
    boolean isMember = members.get().voters().contains(self);
    return isMember && !isNamed ? Optional.empty() : Optional.of(next());
  }

  /** Returns whom to ask even if this replica takes itself for a member. */
  NodeId next() {
    return guess == null ? after(self) : guess;
  }

  /** {@code asked} does not lead. */
  void refused(NodeId asked, CarriedOutcome.Rejected refusal) {
    Optional<NodeId> better = refusal.leader().filter(leader -> !leader.equals(asked));
    isNamed = better.isPresent();
    guess = better.orElseGet(() -> after(asked));
  }

  /**
   * {@code node} answered as a leader. Returns whether that is news, at a replica that is no member
   * and so hears of no leader.
   */
  boolean answered(NodeId node) {
    if (guess().isEmpty() || node.equals(known)) {
      return false;
    }
    known = node;
    return true;
  }

  /** {@code node} may have died. */
  void lost(NodeId node) {
    known = null;
    if (node.equals(guess)) {
      isNamed = false;
      guess = after(node);
    }
  }

  /** This replica knows no leader any more. */
  void begin() {
    known = null;
  }

  /** This replica hears a leader. */
  void end() {
    known = null;
    isNamed = false;
    guess = null;
  }

  void suggest(List<NodeId> nodes) {
    suggested = nodes;
  }

  private NodeId after(NodeId asked) {
    List<NodeId> all =
        Stream.concat(members.get().all().stream(), suggested.stream())
            .filter(node -> !node.equals(self))
            .distinct()
            .sorted()
            .toList();
    return all.isEmpty() ? self : all.get((all.indexOf(asked) + 1) % all.size());
  }
}
