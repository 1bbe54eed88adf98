package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.group.SimulatedGroup;
import io.troupe.simulator.group.World;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** A group that notices reset connections and can hand leadership over. */
final class RaftGroup extends SimulatedGroup<RaftNode, Post> {
  RaftGroup(World world, FaultPlan plan, List<NodeId> ids, Founder<RaftNode, Post> founder) {
    super(world, plan, ids, founder);
  }

  /** Has the nodes tell each other every so often that they live. Called once, at the start. */
  void beat() {
    for (RaftNode node : members()) {
      nodes().stream().filter(peer -> !peer.equals(node.id())).forEach(node::beat);
    }
    time().after(NodeSupport.BEAT_NANOS, this::beat);
  }

  /** Returns the leader of the largest term. */
  @Override
  public OptionalInt leader() {
    return IntStream.range(0, members().size())
        .filter(node -> node(node).leads())
        .boxed()
        .max(Comparator.comparingLong(node -> node(node).running().term()))
        .map(OptionalInt::of)
        .orElse(OptionalInt.empty());
  }

  @Override
  public OptionalInt leaseHolder() {
    return leader().stream().filter(node -> node(node).hasLease()).findFirst();
  }

  @Override
  public void hintUnreachable(int node, int peer) {
    node(node).losesConnectionTo(nodes().get(peer));
  }

  @Override
  public void changeMembers(int node, List<NodeId> voters) {
    node(node)
        .deliver(new RaftInput.ChangeMembers(Operator.ID, voters, Optional.empty(), List.of()));
  }

  @Override
  public void transferLeadership(int node, int target) {
    node(node).deliver(new RaftInput.TransferLeadership(Optional.of(nodes().get(target))));
  }
}
