package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.internal.common.Majority;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds, in one survey, the groups that need a node whose shutdown has begun. {@link StopCheck}
 * says no on any doubt. A shutdown cannot be refused, so this check asks only for majorities, and
 * tells what passes from what lasts. Pure.
 */
final class LeaveCheck {

  private enum Standing {
    COUNTS,
    /** The node runs and stays, and its replica is likely to count without anybody's help. */
    WILL_COUNT,
    MISSING
  }

  private final HealthCheck health;
  private final NodeId self;
  private final Survey now;
  private final Map<GroupId, List<NodeId>> planned;
  private final boolean isEarly;
  private final boolean needsReadyNodes;

  /**
   * @param replicas how many a shard shall have
   * @param isEarly whether the shutdown has just begun, so that any trouble may still pass
   * @param needsReadyNodes whether a node that is starting does not count yet
   */
  LeaveCheck(HealthCheck health, int replicas, boolean isEarly, boolean needsReadyNodes) {
    this.health = health;
    this.self = health.self();
    this.now = health.now();
    this.planned = now.planned(now.placement().members(), replicas);
    this.isEarly = isEarly;
    this.needsReadyNodes = needsReadyNodes;
  }

  /** Returns the groups that have no majority without this node, now or when their moves go on. */
  List<GroupView> endangered() {
    return now.groups().stream()
        .filter(group -> setsOf(group).stream().anyMatch(voters -> voters.contains(self)))
        .filter(group -> !isSafeWith(group, node -> standing(group, node) == Standing.COUNTS))
        .toList();
  }

  /** Returns whether a group has a majority while this node and the others that stop still run. */
  boolean hasMajority(GroupView group) {
    Predicate<NodeId> votes =
        node ->
            health.isReachable().test(node)
                && now.trouble(group, node)
                    .filter(it -> it == Trouble.EMPTY || it == Trouble.LOST_LOG)
                    .isEmpty();
    return group.majorities().stream().allMatch(voters -> Majority.of(voters, votes));
  }

  /** Returns whether a group will do without this node when running nodes have caught up. */
  boolean becomesSafe(GroupView group) {
    return setsOf(group).stream().allMatch(voters -> wouldBeSafeOn(group, voters));
  }

  /** Returns whether a group would do without this node after a move to {@code voters}. */
  boolean wouldBeSafeOn(GroupView group, List<NodeId> voters) {
    return Majority.of(voters, node -> standing(group, node) != Standing.MISSING);
  }

  /** Returns whether a group would do without this node if all other nodes were well. */
  boolean canBeSafe(GroupView group) {
    return isSafeWith(group, node -> !node.equals(self));
  }

  /** Returns whether a group does without this node if those with greater ids go on waiting. */
  boolean isSafeIfFirst(GroupView group) {
    return isSafeWith(
        group,
        node ->
            standing(group, node) == Standing.COUNTS
                || (node.compareTo(self) > 0
                    && isIn(Phase.LEAVING, node)
                    && trouble(group, node).isEmpty()));
  }

  private boolean isSafeWith(GroupView group, Predicate<NodeId> counts) {
    return setsOf(group).stream().allMatch(voters -> Majority.of(voters, counts));
  }

  /** The holders are among the sets, as nodes without a replica call the holders. */
  private List<List<NodeId>> setsOf(GroupView group) {
    return group.setsOfVoters(
        List.of(group.holders(), planned.getOrDefault(group.id(), List.of())));
  }

  private Standing standing(GroupView group, NodeId node) {
    if (!health.stays(node) || isFull(node)) {
      return Standing.MISSING;
    }
    boolean isStarting = isIn(Phase.STARTING, node);
    if (trouble(group, node).isEmpty()) {
      return isStarting && needsReadyNodes ? Standing.WILL_COUNT : Standing.COUNTS;
    }
    Trouble lasting = health.trouble(group, node).orElse(null);
    if (lasting == Trouble.EMPTY || lasting == Trouble.LOST_LOG) {
      return Standing.MISSING;
    }
    return lasting == null || lasting == Trouble.BEHIND || isEarly || isStarting
        ? Standing.WILL_COUNT
        : Standing.MISSING;
  }

  /** A new member needs no replica yet, as it votes only when it has caught up. */
  private Optional<Trouble> trouble(GroupView group, NodeId node) {
    return group.isVoter(node)
        ? now.trouble(group, node).map(Trouble::ofNewReplica).or(() -> health.trouble(group, node))
        : now.trouble(group, node).filter(Trouble.SILENT::equals);
  }

  private boolean isIn(Phase phase, NodeId node) {
    return now.report(node).filter(report -> report.phase() == phase).isPresent();
  }

  private boolean isFull(NodeId node) {
    return now.report(node).filter(report -> report.disk().isFull()).isPresent();
  }

  /** Returns why these groups cannot rely on their other nodes, for the log. */
  List<String> causes(List<GroupView> groups) {
    Set<String> causes = new TreeSet<>();
    for (GroupView group : groups) {
      setsOf(group).stream()
          .flatMap(List::stream)
          .filter(node -> !node.equals(self) && standing(group, node) != Standing.COUNTS)
          .forEach(node -> causes.add(cause(group, node)));
      group
          .leader()
          .flatMap(now::report)
          .ifPresent(leader -> causes.addAll(brokenLinks(leader, group)));
    }
    return List.copyOf(causes);
  }

  /** Only the leader can send a group's state to a new member. */
  private List<String> brokenLinks(NodeReport leader, GroupView group) {
    return group.target().stream()
        .filter(node -> health.stays(node) && leader.unreachable().contains(node))
        .map(node -> "node %s does not reach node %s".formatted(leader.node(), node))
        .toList();
  }

  private String cause(GroupView group, NodeId node) {
    if (!health.isReachable().test(node)) {
      return "node " + node + " is away";
    } else if (!health.stays(node)) {
      return "node " + node + " is stopping, too";
    } else if (isFull(node)) {
      return HealthCheck.shortOfDisk(node);
    }
    return trouble(group, node).map(it -> it.of(node)).orElse("node " + node + " is starting");
  }
}
