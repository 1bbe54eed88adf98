package io.troupe.sharding.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardTable;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The nodes that hold each shard, as the ring group has decided. Shards are numbered from 0.
 *
 * @param table the nodes that hold each shard now
 * @param moves the nodes that will hold a shard, for each shard that is moving
 * @param members the nodes among which the shards are spread
 * @param ringVoters the voters of the ring group, which stores this placement
 * @param drained the nodes that take no shards until they are admitted
 * @param moved the shards that have ever been on other nodes
 * @param isCurrent whether the ring group has answered this node since it started. If not, this
 *     comes from the node's own disk and may be old
 * @param refilled the nodes whose state was damaged and is being rebuilt from other nodes, in the
 *     order in which they reported it
 * @param replicas how many replicas a shard shall have. The table differs while that number
 *     changes, and while there are fewer members
 */
public record Placement(
    ShardTable table,
    Map<Integer, List<NodeId>> moves,
    List<RingMember> members,
    List<NodeId> ringVoters,
    List<NodeId> drained,
    Set<Integer> moved,
    boolean isCurrent,
    List<NodeId> refilled,
    int replicas) {
  public Placement {
    refilled = List.copyOf(refilled);
    moves = Map.copyOf(moves);
    members = List.copyOf(members);
    ringVoters = List.copyOf(ringVoters);
    drained = List.copyOf(drained);
    moved = Set.copyOf(moved);
  }

  /** Returns the nodes of a shard, the preferred leader first. */
  public List<NodeId> nodesOf(int shard) {
    return table.replicas().get(shard);
  }

  /** Returns whether every shard is on more than one node. */
  public boolean isReplicated() {
    return table.replicas().stream().allMatch(nodes -> nodes.size() > 1);
  }

  /** Returns the members, and all other nodes that still hold a shard, sorted by id. */
  public List<NodeId> nodes() {
    Set<NodeId> nodes = new HashSet<>();
    members.forEach(member -> nodes.add(member.node()));
    table.replicas().forEach(nodes::addAll);
    return nodes.stream().sorted().toList();
  }

  /** Returns the number of shards that a node holds, or that are moving to it. */
  public int heldBy(NodeId node) {
    return (int)
        IntStream.range(0, table.keys().shards()).filter(shard -> needs(node, shard)).count();
  }

  /** Returns whether a node holds a shard, or the shard is moving to it. */
  public boolean needs(NodeId node, int shard) {
    return nodesOf(shard).contains(node) || moves.getOrDefault(shard, List.of()).contains(node);
  }
}
