package io.troupe.app.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Which node holds how many shards, as one node knows it.
 *
 * @param shards how many there are
 * @param moving how many are on their way to other nodes
 * @param problems what is degraded; empty if all is well
 */
public record ShardsView(
    @JsonProperty("shards") int shards,
    @JsonProperty("moving") int moving,
    @JsonProperty("nodes") List<NodeView> nodes,
    @JsonProperty("problems") List<String> problems) {

  /**
   * One node.
   *
   * @param holds how many shards it holds or shall hold
   * @param leads how many of them it leads
   * @param isDrained whether it takes no shards
   * @param isReachable whether the node that answers hears it
   */
  public record NodeView(
      @JsonProperty("node") String node,
      @JsonProperty("weight") int weight,
      @JsonProperty("rack") String rack,
      @JsonProperty("holds") int holds,
      @JsonProperty("leads") int leads,
      @JsonProperty("drained") boolean isDrained,
      @JsonProperty("reachable") boolean isReachable) {}

  static ShardsView of(Placement placement, ShardingStatus status) {
    Map<NodeId, Integer> leads = new HashMap<>();
    status.leaders().values().forEach(node -> leads.merge(node, 1, Integer::sum));
    Map<NodeId, RingMember> members = new HashMap<>();
    placement.members().forEach(member -> members.put(member.node(), member));
    TreeSet<NodeId> names = new TreeSet<>(placement.nodes());
    names.addAll(placement.drained());
    List<NodeView> nodes = new ArrayList<>();
    for (NodeId node : names) {
      RingMember member = members.getOrDefault(node, RingMember.of(node));
      nodes.add(
          new NodeView(
              node.value(),
              member.weight(),
              member.rack().value(),
              placement.heldBy(node),
              leads.getOrDefault(node, 0),
              placement.drained().contains(node),
              !status.unreachable().contains(node)));
    }
    return new ShardsView(
        placement.table().keys().shards(),
        placement.moves().size(),
        nodes,
        status.health().problems());
  }
}
