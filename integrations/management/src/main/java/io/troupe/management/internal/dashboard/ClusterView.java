package io.troupe.management.internal.dashboard;

import io.troupe.management.internal.metrics.Sample;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.Rack;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, shards and problems of the store, as the page gets them.
 *
 * @param system the name of the ActorSystem
 * @param node the one that tells
 * @param notReady the reasons why it is not ready, if it is not
 */
record ClusterView(
    String system,
    String node,
    List<String> notReady,
    List<String> problems,
    List<Node> nodes,
    List<Shard> shards) {

  /** A node; its rack is empty if it has none. */
  record Node(String name, String rack, boolean reachable, boolean drained) {}

  /** A shard; its leader is null if none is known. */
  record Shard(
      List<String> nodes, @Nullable String leader, List<String> movingTo, boolean served) {}

  static ClusterView of(String system, Sample now) {
    return new ClusterView(
        system,
        now.self().toString(),
        now.readiness().isYes() ? List.of() : now.readiness().reasons(),
        now.problems(),
        now.placement().map(placement -> nodes(placement, now)).orElse(List.of()),
        now.placement().map(placement -> shards(placement, now)).orElse(List.of()));
  }

  private static List<Node> nodes(Placement placement, Sample now) {
    return Stream.concat(
            placement.nodes().stream(), placement.moves().values().stream().flatMap(List::stream))
        .distinct()
        .sorted()
        .map(node ->
            new Node(
                node.toString(),
                rackOf(node, placement),
                !now.reading().unreachable().contains(node),
                placement.drained().contains(node)))
        .toList();
  }

  private static String rackOf(NodeId node, Placement placement) {
    return placement.members().stream()
        .filter(member -> member.node().equals(node))
        .map(RingMember::rack)
        .filter(rack -> !rack.equals(Rack.UNNAMED))
        .map(Rack::toString)
        .findAny()
        .orElse("");
  }

  private static List<Shard> shards(Placement placement, Sample now) {
    Set<Integer> unavailable = Set.copyOf(now.health().map(Health::unavailable).orElse(List.of()));
    return IntStream.range(0, now.shards())
        .mapToObj(shard ->
            new Shard(
                names(placement.nodesOf(shard)),
                now.leaderOf(shard).map(NodeId::toString).orElse(null),
                names(placement.moves().getOrDefault(shard, List.of())),
                !unavailable.contains(shard)))
        .toList();
  }

  private static List<String> names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::toString).toList();
  }
}
