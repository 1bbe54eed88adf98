package io.troupe.sharding.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which nodes hold which shard.
 *
 * @param table who holds them now
 * @param moves who shall hold those that are moving, by shard
 * @param members the nodes among which shards are spread
 * @param keepers the nodes that keep the ring group's state
 * @param drained nodes that take no shards
 * @param moved the shards that had other nodes before
 * @param isCurrent whether the ring group has said so since this node started; else it may be old
 * @param refilled the nodes whose state is damaged or lost, in the order in which they said so
 */
public record Placement(
    ShardTable table,
    Map<Integer, List<NodeId>> moves,
    List<RingMember> members,
    List<NodeId> keepers,
    List<NodeId> drained,
    Set<Integer> moved,
    boolean isCurrent,
    List<NodeId> refilled) {
  public Placement {
    refilled = List.copyOf(refilled);
    moves = Map.copyOf(moves);
    members = List.copyOf(members);
    keepers = List.copyOf(keepers);
    drained = List.copyOf(drained);
    moved = Set.copyOf(moved);
  }

  /** Makes one in which no node lacks a state. */
  public Placement(
      ShardTable table,
      Map<Integer, List<NodeId>> moves,
      List<RingMember> members,
      List<NodeId> keepers,
      List<NodeId> drained,
      Set<Integer> moved,
      boolean isCurrent) {
    this(table, moves, members, keepers, drained, moved, isCurrent, List.of());
  }

  /**
   * Returns the voters of the ring group, which stores this placement. Same as {@link #keepers}.
   */
  public List<NodeId> ringVoters() {
    return keepers;
  }

  /** Returns the nodes of a shard, the preferred leader first. */
  public List<NodeId> nodesOf(int shard) {
    return table.replicas().get(shard);
  }

  /** Returns whether every shard is on more than one node. */
  public boolean isReplicated() {
    return table.replicas().stream().allMatch(nodes -> nodes.size() > 1);
  }

  /** Returns the members, and all other nodes that still hold a shard, by name. */
  public List<NodeId> nodes() {
    return Stream.concat(
            members.stream().map(RingMember::node), table.replicas().stream().flatMap(List::stream))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the number of shards that a node holds or shall hold. */
  public int heldBy(NodeId node) {
    return (int)
        IntStream.range(0, table.keys().shards()).filter(shard -> needs(node, shard)).count();
  }

  /** Returns whether a node holds a shard, or shall. */
  public boolean needs(NodeId node, int shard) {
    return nodesOf(shard).contains(node) || moves.getOrDefault(shard, List.of()).contains(node);
  }
}
