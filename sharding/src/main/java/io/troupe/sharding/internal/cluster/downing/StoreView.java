package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The store as one node sees it at one moment.
 *
 * @param peers the Pekko addresses of the other nodes that hear this one, and are heard by it
 */
public record StoreView(NodeId self, Placement placement, Map<NodeId, String> peers) {
  public StoreView {
    peers = Map.copyOf(peers);
  }

  boolean hears(NodeId node) {
    return node.equals(self) || peers.containsKey(node);
  }

  /** Returns the nodes that have replicas or are to get some, sorted. */
  public Set<NodeId> nodes() {
    Set<NodeId> nodes = new TreeSet<>(placement.nodes());
    nodes.addAll(placement.ringVoters());
    placement.moves().values().forEach(nodes::addAll);
    return nodes;
  }

  /**
   * Returns whether some nodes are a quorum: a majority of the ring group and of every shard, both
   * before and after its move. The store needs no others. Any two quorums share a node.
   */
  public boolean isQuorum(Predicate<NodeId> nodes) {
    return Majority.of(placement.ringVoters(), nodes)
        && shards()
            .allMatch(
                it -> Majority.of(placement.nodesOf(it), nodes) && Majority.of(target(it), nodes));
  }

  /** Returns whether some nodes may take themselves for a quorum, as a move may have ended. */
  public boolean mayBeQuorum(Predicate<NodeId> nodes) {
    return Majority.of(placement.ringVoters(), nodes)
        && shards()
            .allMatch(
                it -> Majority.of(placement.nodesOf(it), nodes) || Majority.of(target(it), nodes));
  }

  private IntStream shards() {
    return IntStream.range(0, placement.table().keys().shards());
  }

  private List<NodeId> target(int shard) {
    return placement.moves().getOrDefault(shard, placement.nodesOf(shard));
  }
}
