package io.troupe.management.internal.routes;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.NodeHealth;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store as one node knows it.
 *
 * @param shards how many there are
 * @param replicasPerShard how many replicas each shard shall have
 * @param moving how many are on their way to other nodes
 * @param current whether the ring group has answered this node since it started
 * @param problems the line of each finding; empty if all is well
 * @param recentProblems the asks that have failed lately, also if all is well again
 * @param replicas those on this node
 */
public record StatusView(
    String node,
    int shards,
    int replicasPerShard,
    int moving,
    boolean current,
    List<String> ringVoters,
    List<String> problems,
    List<FindingView> findings,
    List<String> recentProblems,
    List<NodeView> nodes,
    List<ShardView> table,
    List<GroupView> replicas) {

  /**
   * One node.
   *
   * @param holds how many shards it holds or shall hold
   * @param leads how many of them it leads
   * @param drained whether it takes no shards
   * @param reachable whether the node that answers hears it
   * @param state this and the rest are those of {@link NodeHealth}
   */
  public record NodeView(
      String node,
      int weight,
      String rack,
      int holds,
      int leads,
      boolean drained,
      boolean reachable,
      String state,
      int notCounting,
      long lagEntries,
      long freeBytes,
      long totalBytes) {}

  /**
   * One shard.
   *
   * @param leader null while none is known
   * @param movingTo the nodes that will hold it; empty unless it is moving
   */
  public record ShardView(
      int shard, List<String> nodes, @Nullable String leader, List<String> movingTo) {}

  /**
   * Returns the view of a status.
   *
   * @param placement may be newer than that of the status
   */
  public static StatusView of(
      Placement placement,
      ShardingStatus status,
      List<Finding> findings,
      List<String> recentProblems,
      List<NodeHealth> reports) {
    int shards = placement.table().keys().shards();
    Map<NodeId, Integer> holds = new HashMap<>();
    for (int shard = 0; shard < shards; shard++) {
      Stream.concat(
              placement.nodesOf(shard).stream(),
              placement.moves().getOrDefault(shard, List.of()).stream())
          .distinct()
          .forEach(node -> holds.merge(node, 1, Integer::sum));
    }
    Map<NodeId, Integer> leads = new HashMap<>();
    status.leaders().values().forEach(node -> leads.merge(node, 1, Integer::sum));
    return new StatusView(
        status.self().value(),
        shards,
        placement.replicas(),
        placement.moves().size(),
        placement.isCurrent(),
        GroupView.names(placement.ringVoters()),
        Problems.lines(findings),
        FindingView.of(findings),
        recentProblems,
        Stream.concat(placement.nodes().stream(), placement.drained().stream())
            .distinct()
            .sorted()
            .map(node ->
                node(
                    node,
                    holds.getOrDefault(node, 0),
                    leads.getOrDefault(node, 0),
                    placement,
                    status,
                    reports))
            .toList(),
        IntStream.range(0, shards).mapToObj(shard -> shard(shard, placement, status)).toList(),
        status.replicas().stream().map(GroupView::of).toList());
  }

  private static NodeView node(
      NodeId node,
      int holds,
      int leads,
      Placement placement,
      ShardingStatus status,
      List<NodeHealth> reports) {
    // A node that has just joined has no report yet, and none of its replicas is known to count.
    NodeHealth report =
        reports.stream()
            .filter(it -> it.node().equals(node))
            .findFirst()
            .orElse(
                new NodeHealth(node, NodeHealth.State.UNKNOWN, holds, holds, 0, 0, 0, List.of()));
    RingMember member =
        placement.members().stream()
            .filter(it -> it.node().equals(node))
            .findFirst()
            .orElse(RingMember.of(node));
    return new NodeView(
        node.value(),
        member.weight(),
        member.rack().value(),
        holds,
        leads,
        placement.drained().contains(node),
        !status.unreachable().contains(node),
        report.state().name().toLowerCase(Locale.ROOT),
        report.notCounting(),
        report.lagEntries(),
        report.freeBytes(),
        report.totalBytes());
  }

  private static ShardView shard(int shard, Placement placement, ShardingStatus status) {
    return new ShardView(
        shard,
        GroupView.names(placement.nodesOf(shard)),
        Optional.ofNullable(status.leaders().get(shard)).map(NodeId::value).orElse(null),
        GroupView.names(placement.moves().getOrDefault(shard, List.of())));
  }
}
