package io.troupe.sharding.internal.cluster.leave;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.GroupView;
import io.troupe.sharding.internal.cluster.health.HealthCheck;
import io.troupe.sharding.internal.cluster.health.NodeReport;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.internal.cluster.health.Quorum;
import io.troupe.sharding.internal.cluster.health.SelfRepairs;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.cluster.health.Trouble;
import io.troupe.sharding.internal.cluster.health.Trouble.Outlook;
import io.troupe.sharding.internal.cluster.health.Trouble.Vote;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds, in one survey, the groups that need a node whose shutdown has begun. {@code can-stop} says
 * no on any doubt. A shutdown cannot be refused, so this check asks only for majorities, and tells
 * what passes from what lasts. Pure.
 */
final class LeaveCheck {
  private final HealthCheck health;
  private final NodeId self;
  private final Survey now;
  private final Map<GroupId, List<NodeId>> planned;
  private final Quorum quorum;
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
    this.quorum = new Quorum(now, health.isReachable(), Optional.of(self), this::troubleOfReplica);
  }

  /** Returns the groups that have no majority without this node, now or when their moves go on. */
  List<GroupView> endangered() {
    return now.groups().stream()
        .filter(group -> setsOf(group).stream().anyMatch(voters -> voters.contains(self)))
        .filter(group -> !quorum.holds(group, setsOf(group), (node, it) -> isHarmless(it)))
        .toList();
  }

  /** Returns whether a group has a majority while this node and the others that stop still run. */
  boolean hasMajority(GroupView group) {
    return quorum.holds(group, group.majorities(), (node, trouble) -> trouble.vote() != Vote.LOST);
  }

  /** Returns whether a group will do without this node when running nodes have caught up. */
  boolean becomesSafe(GroupView group) {
    return setsOf(group).stream().allMatch(voters -> wouldBeSafeOn(group, voters));
  }

  /** Returns whether a group would do without this node after a move to {@code voters}. */
  boolean wouldBeSafeOn(GroupView group, List<NodeId> voters) {
    return quorum.holds(group, List.of(voters), (node, trouble) -> mayPass(group, node, trouble));
  }

  /**
   * Returns whether the store is repairing a node of a group by itself, after which the group does
   * without this node. The present voters do not count: a node that is being filled is none of
   * them.
   */
  boolean becomesSafeByRepair(GroupView group) {
    SelfRepairs repairs = new SelfRepairs(health);
    Quorum afterRepair = new Quorum(now, health.isReachable(), Optional.of(self), now::trouble);
    Predicate<NodeId> isRepaired =
        node ->
            afterRepair.troubles(group, node).stream()
                .anyMatch(it -> repairs.covers(group, node, it));
    return group.holders().stream().anyMatch(isRepaired)
        && afterRepair.holds(
            group,
            List.of(group.holders(), group.target()),
            (node, trouble) ->
                repairs.covers(group, node, trouble) || mayPass(group, node, trouble));
  }

  /** Returns whether a group would do without this node if all other nodes were well. */
  boolean canBeSafe(GroupView group) {
    return quorum.holds(group, setsOf(group), (node, trouble) -> !node.equals(self));
  }

  /** Returns whether a group does without this node if those with greater ids go on waiting. */
  boolean isSafeIfFirst(GroupView group) {
    return quorum.holds(
        group,
        setsOf(group),
        (node, trouble) ->
            isHarmless(trouble)
                || (trouble == Trouble.STOPPING
                    && node.compareTo(self) > 0
                    && isIn(Phase.LEAVING, node)));
  }

  /** The holders are among the sets, as nodes without a replica call the holders. */
  private List<List<NodeId>> setsOf(GroupView group) {
    return group.setsOfVoters(
        List.of(group.holders(), planned.getOrDefault(group.id(), List.of())));
  }

  private static boolean isHarmless(Trouble trouble) {
    return trouble.outlook() == Outlook.HARMLESS;
  }

  private boolean mayPass(GroupView group, NodeId node, Trouble trouble) {
    return switch (trouble.outlook()) {
      case HARMLESS, PASSES -> true;
      case MAY_PASS ->
          isEarly
              || isIn(Phase.STARTING, node)
              || (!trouble.isCertain() && health.trouble(group, node).isEmpty());
      case LASTS -> false;
    };
  }

  /** A new member needs no replica yet, as it votes only when it has caught up. */
  private Optional<Trouble> troubleOfReplica(GroupView group, NodeId node) {
    Optional<Trouble> trouble =
        group.isVoter(node)
            ? health
                .trouble(group, node)
                .or(() -> now.trouble(group, node).map(Trouble::ofNewReplica))
            : now.trouble(group, node).filter(Trouble.SILENT::equals);
    return trouble.isEmpty() && needsReadyNodes && isIn(Phase.STARTING, node)
        ? Optional.of(Trouble.STARTING)
        : trouble;
  }

  private boolean isIn(Phase phase, NodeId node) {
    return now.report(node).filter(report -> report.phase() == phase).isPresent();
  }

  /** Returns why these groups cannot rely on their other nodes, for the log. */
  List<String> causes(List<GroupView> groups) {
    Set<String> causes = new TreeSet<>();
    for (GroupView group : groups) {
      setsOf(group).stream()
          .flatMap(List::stream)
          .filter(node -> !node.equals(self))
          .forEach(node -> cause(group, node).ifPresent(causes::add));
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

  private Optional<String> cause(GroupView group, NodeId node) {
    return quorum.troubles(group, node).stream()
        .filter(trouble -> !isHarmless(trouble))
        .findFirst()
        .map(trouble ->
            switch (trouble) {
              case AWAY -> "node " + node + " is away";
              case STOPPING -> "node " + node + " is stopping, too";
              default -> quorum.describe(group, node, trouble.ofNewReplica());
            });
  }
}
