package io.troupe.sharding;

import io.troupe.actors.GroupStatus;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The store as one node sees it. Other nodes may know newer facts.
 *
 * @param self the node that was asked
 * @param placement which nodes hold which shard
 * @param leaders the leader of each shard, by number; a shard is missing if this node knows none
 * @param unreachable the nodes of the placement, drained ones too, that this node does not hear
 * @param health what is degraded
 * @param replicas the replicas that run on this node: first that of the ring group, then those of
 *     shards, by number
 */
public record ShardingStatus(
    NodeId self,
    Placement placement,
    Map<Integer, NodeId> leaders,
    Set<NodeId> unreachable,
    Health health,
    List<GroupStatus> replicas) {
  public ShardingStatus {
    leaders = Map.copyOf(leaders);
    unreachable = Set.copyOf(unreachable);
    replicas = List.copyOf(replicas);
  }
}
