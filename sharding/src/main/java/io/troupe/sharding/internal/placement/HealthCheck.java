package io.troupe.sharding.internal.placement;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.sharding.internal.common.Majority;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the health of the store from the placement, and from which nodes this one hears. */
public final class HealthCheck {
  private HealthCheck() {}

  /**
   * Returns the health of the shards that are placed like this.
   *
   * @param refilling this node, if it is being refilled: the ring group may not know that yet
   * @param problemsHere what is wrong with the state on this node's disk
   */
  public static Health of(
      Placement placement,
      Predicate<NodeId> isReachable,
      List<NodeId> refilling,
      List<String> problemsHere) {
    List<NodeId> away = placement.nodes().stream().filter(isReachable.negate()).toList();
    Predicate<NodeId> isThere = node -> !away.contains(node);
    Predicate<Integer> isServed = shard -> Majority.of(placement.nodesOf(shard), isThere);
    List<Integer> lacking =
        IntStream.range(0, placement.table().keys().shards())
            .filter(shard -> !placement.nodesOf(shard).stream().allMatch(isThere))
            .boxed()
            .toList();
    ShardPlanner planner = new ShardPlanner(placement.table().keys(), placement.nodesOf(0).size());
    List<NodeId> reported =
        placement.refilled().stream().filter(placement.nodes()::contains).toList();
    return new Health(
        away,
        lacking.stream().filter(isServed.negate()).toList(),
        lacking.stream().filter(isServed).toList(),
        Majority.of(placement.ringVoters(), isReachable),
        planner.report(placement.members()),
        refilling.isEmpty()
            ? reported
            : Stream.concat(reported.stream(), refilling.stream()).distinct().sorted().toList(),
        problemsHere);
  }
}
