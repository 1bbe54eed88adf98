package io.troupe.app.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.ring.Health;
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

  static ShardsView of(Placement placement, List<Shard> shards, Troupe troupe, Health health) {
    Map<NodeId, Integer> leads = new HashMap<>();
    shards.forEach(shard -> shard.leader().ifPresent(node -> leads.merge(node, 1, Integer::sum)));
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
              troupe.isReachable(node)));
    }
    return new ShardsView(shards.size(), placement.moves().size(), nodes, health.problems());
  }
}
