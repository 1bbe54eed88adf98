package io.troupe.simulator;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.OptionalInt;

/** The faults of a simulated group. Nodes are named by their place in {@link #nodes}. */
public interface FaultyWorld {
  List<NodeId> nodes();

  FaultyNode node(int node);

  /** Returns the node that claims to lead in the largest term. */
  OptionalInt leader();

  /** Returns the leader if it holds a lease, and its node has no other group. */
  default OptionalInt leaseHolder() {
    return OptionalInt.empty();
  }

  SimulatedNetwork<?> network();

  VirtualTime time();

  /** Takes note of a fault that strikes now. */
  void struckBy(Fault fault);

  /** Tells {@code node}, rightly or wrongly, that its connection to {@code peer} was reset. */
  void hintUnreachable(int node, int peer);

  /** Asks {@code node} to hand leadership to {@code target}. */
  void transferLeadership(int node, int target);

  /** Asks {@code node} to make these the voters, if its node has no other group. */
  default void changeMembers(int node, List<NodeId> voters) {}
}
