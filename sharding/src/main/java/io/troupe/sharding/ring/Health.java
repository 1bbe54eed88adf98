package io.troupe.sharding.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.PlacementReport;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.sharding.internal.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says what is degraded in the sharded store, as one node sees it. It goes by the nodes that this
 * one hears, and by the state on its own disk.
 *
 * @param away the nodes that hold shards, or shall, and are not heard
 * @param unavailable the shards that have no majority without them
 * @param degraded the other shards that lack a replica
 * @param canMove whether the ring group has a majority, without which no shard begins to move
 * @param report what the racks and weights of the members do not allow
 * @param refilled the nodes whose state was damaged or lost, until they have all their shards again
 * @param here what is wrong with the state on this node's disk
 */
public record Health(
    List<NodeId> away,
    List<Integer> unavailable,
    List<Integer> degraded,
    boolean canMove,
    PlacementReport report,
    List<NodeId> refilled,
    List<String> here) {

  public Health {
    away = List.copyOf(away);
    unavailable = List.copyOf(unavailable);
    degraded = List.copyOf(degraded);
    refilled = List.copyOf(refilled);
    here = List.copyOf(here);
  }

  /** Makes the health of a store whose disks are in order. */
  public Health(
      List<NodeId> away,
      List<Integer> unavailable,
      List<Integer> degraded,
      boolean canMove,
      PlacementReport report) {
    this(away, unavailable, degraded, canMove, report, List.of(), List.of());
  }

  /** Returns the same with what a node knows of its own disk, before the ring group does. */
  public Health with(NodeId self, boolean isRefilled, List<String> problemsHere) {
    List<NodeId> all =
        isRefilled
            ? Stream.concat(refilled.stream(), Stream.of(self)).distinct().sorted().toList()
            : refilled;
    return new Health(away, unavailable, degraded, canMove, report, all, problemsHere);
  }

  /** Returns the health of the shards that are placed like this. */
  public static Health of(Placement placement, Predicate<NodeId> isReachable) {
    List<NodeId> away = placement.nodes().stream().filter(isReachable.negate()).toList();
    Predicate<NodeId> isThere = node -> !away.contains(node);
    Predicate<Integer> isServed = shard -> Ring.hasMajority(placement.nodesOf(shard), isThere);
    List<Integer> lacking =
        IntStream.range(0, placement.table().keys().shards())
            .filter(shard -> !placement.nodesOf(shard).stream().allMatch(isThere))
            .boxed()
            .toList();
    ShardPlanner planner = new ShardPlanner(placement.table().keys(), placement.nodesOf(0).size());
    return new Health(
        away,
        lacking.stream().filter(isServed.negate()).toList(),
        lacking.stream().filter(isServed).toList(),
        Ring.hasMajority(placement.keepers(), isReachable),
        planner.report(placement.members()),
        placement.refilled().stream().filter(placement.nodes()::contains).toList(),
        List.of());
  }

  /** Returns a line for each thing that is wrong, or none if all is well. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>(here);
    if (!refilled.isEmpty()) {
      problems.add(
          "nodes whose state was damaged, and is being filled again from the others: "
              + refilled
              + ". Stop no other node meanwhile");
    }
    if (!away.isEmpty()) {
      problems.add("nodes that are away: " + away);
    }
    if (!unavailable.isEmpty()) {
      problems.add(
          "shards that have no majority and are not served: "
              + unavailable
              + ". Start their nodes again. If the disks are lost, recover the groups of these"
              + " shards");
    }
    if (!degraded.isEmpty()) {
      problems.add("number of shards that are served but lack a replica: " + degraded.size());
    }
    if (!canMove) {
      problems.add("the group ring has no majority: no node can join, be drained or be replaced");
    }
    report.findings().stream()
        .filter(PlacementReport.TooFewRacks.class::isInstance)
        .forEach(finding -> problems.add(finding.toString()));
    return problems;
  }
}
