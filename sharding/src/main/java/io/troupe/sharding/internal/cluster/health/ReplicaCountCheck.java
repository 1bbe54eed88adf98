package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides whether the number of replicas may change, and names the problems of a number. Pure. */
public final class ReplicaCountCheck {
  /** The size of the smallest group that survives the loss of two nodes. */
  private static final int SURVIVES_TWO = 5;

  private ReplicaCountCheck() {}

  /**
   * Returns why the shards cannot get more replicas, and what to do; nothing if they can.
   *
   * @param replicaBytes the mean size of a replica on disk
   */
  public static List<String> obstaclesToRise(Survey now, int replicas, long replicaBytes) {
    List<RingMember> members = now.placement().members();
    List<NodeId> running =
        members.stream()
            .flatMap(member -> now.report(member.node()).stream())
            .filter(report -> !report.phase().isShuttingDown())
            .map(NodeReport::node)
            .toList();
    if (running.size() < replicas) {
      return List.of(
          "%d replicas need as many nodes, and only %s run and take shards: start or admit %d more"
              .formatted(replicas, running, replicas - running.size()));
    }
    return now.withoutRoom(now.planned(members, replicas), replicaBytes).stream()
        .map(node ->
            "node %s has no room for further replicas of %d MiB each: enlarge its volume, or add a node"
                .formatted(node, replicaBytes >> 20))
        .toList();
  }

  /**
   * Returns why the shards must keep all their replicas, and what to do; nothing if all is well.
   */
  public static List<String> obstaclesToLowering(HealthCheck health) {
    Survey now = health.now();
    Quorum quorum = new Quorum(now, hasAnswered(now), Optional.empty(), health::trouble);
    Set<String> obstacles = new TreeSet<>();
    for (NodeId node : now.placement().nodes()) {
      now.shards().stream()
          .flatMap(shard -> quorum.troubles(shard, node).stream())
          .sorted()
          .findFirst()
          .ifPresent(trouble -> obstacles.add(trouble.of(node)));
    }
    return List.copyOf(obstacles);
  }

  /**
   * Returns whether a shard can do with fewer voters: each replica that it keeps has just said that
   * it counts. A minority may be on nodes that stop, as their shutdown may wait for this move.
   */
  public static boolean mayShrink(Survey now, int shard, List<NodeId> target) {
    GroupView group = now.shards().get(shard);
    Quorum quorum =
        new Quorum(
            now,
            hasAnswered(now),
            Optional.empty(),
            (it, node) -> it.isVoter(node) ? it.trouble(node) : Optional.empty());
    return quorum.holds(group, List.of(target), (node, trouble) -> false)
        && target.stream()
            .flatMap(node -> quorum.troubles(group, node).stream())
            .allMatch(Trouble.STOPPING::equals);
  }

  private static Predicate<NodeId> hasAnswered(Survey now) {
    return node -> now.report(node).isPresent();
  }

  /**
   * Returns the findings for health.
   *
   * @param isDegraded whether a node is away, or a shard lacks a replica
   */
  static List<Finding> problems(Placement placement, boolean isDegraded) {
    List<Finding> problems = new ArrayList<>();
    List<List<NodeId>> rows = placement.table().replicas();
    long larger = rows.stream().filter(row -> row.size() > placement.replicas()).count();
    if (isDegraded && larger > 0) {
      problems.add(
          FindingCode.LOWERING_WAITS.of(
              "the lowering to %d replicas waits for nodes that are away or do not count; shards that still have more: %d"
                  .formatted(placement.replicas(), larger),
              "bring those nodes back, or drain them"));
    }
    if (Math.min(placement.replicas(), placement.members().size()) >= SURVIVES_TWO
        && placement.ringVoters().size() < SURVIVES_TWO) {
      problems.add(
          FindingCode.TOO_FEW_RING_VOTERS.of(
              "the group ring has only the voters %s, and does not survive the loss of two nodes, as %d replicas do"
                  .formatted(placement.ringVoters(), placement.replicas()),
              "run five nodes of which at most two share a rack"));
    }
    return problems;
  }
}
