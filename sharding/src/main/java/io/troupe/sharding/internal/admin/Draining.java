package io.troupe.sharding.internal.admin;

import io.troupe.actors.MembersChangeException;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingRecords;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Has the ring group give all shards of a node to others, if they have room. */
final class Draining {
  private Draining() {}

  static CompletionStage<Placement> drain(
      RingClient ring, NodeId node, Predicate<NodeId> isReachable) {
    return ring.readState()
        .thenAccept(before -> requireRoom(node, before, isReachable))
        .thenCompose(hasRoom -> ring.drain(node))
        .thenApply(after -> {
          if (!after.drained().contains(node)) {
            throw new MembersChangeException.Refused(whyNotDrained(node, members(after)));
          }
          return after;
        });
  }

  /** Unreachable nodes cannot take the shards of one that runs. */
  private static void requireRoom(NodeId node, RingState state, Predicate<NodeId> isReachable) {
    List<NodeId> members = RingRecords.nodes(state.getMembersList());
    List<NodeId> away = members.stream().filter(isReachable.negate()).toList();
    int replicas = RingRecords.replicas(state);
    boolean runs = members.contains(node) && !away.contains(node);
    if (runs && members.size() > replicas && members.size() - away.size() <= replicas) {
      throw new MembersChangeException.Refused(
          ("node %s cannot be drained: a shard needs %d nodes, and %s are away. Bring them back, or"
                  + " add another one first")
              .formatted(node, replicas, away));
    }
  }

  private static String whyNotDrained(NodeId node, List<NodeId> members) {
    return members.contains(node)
        ? "node %s cannot be drained: all %d nodes are needed for the replicas of a shard. Add"
                .formatted(node, members.size())
            + " another one first, or keep fewer replicas with `troupe replicas`"
        : "there is no node " + node + " that takes shards, only " + members;
  }

  private static List<NodeId> members(Placement placement) {
    return placement.members().stream().map(RingMember::node).toList();
  }
}
