package io.troupe.sharding.internal.cluster.leave;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.GroupView;
import io.troupe.sharding.internal.cluster.health.HealthCheck;
import io.troupe.sharding.internal.cluster.health.NodeReport;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.cluster.health.Trouble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides, survey after survey, whether a node whose shutdown has begun stops or waits. The node
 * stops when no group needs it, or when waiting cannot help. Not thread-safe.
 */
final class Leaving {

  /** Nodes that all stop do not begin at the same instant. No shard moves for so long. */
  private static final Duration BEFORE_MOVES = Duration.ofSeconds(2);

  /** For the same reason, a stop is not called unsafe before this time. */
  private static final Duration BEFORE_WARNING = Duration.ofMillis(500);

  /** During this first part of the wait, any trouble of a running node may still pass. */
  private static final Duration EARLY = Duration.ofSeconds(10);

  /** A repair that was seen counts for so long, as an election or a late report may hide it. */
  private static final Duration AFTER_REPAIR = Duration.ofSeconds(10);

  /** The next thing that a node does. */
  enum Action {
    STOP,
    STOP_UNSAFELY,
    WAIT_FOR_MOVES,
    WAIT_FOR_NODES
  }

  /**
   * The result of one survey.
   *
   * @param groups those that have no majority without this node
   * @param causes what is wrong with their other nodes
   * @param joins whether this node becomes a member before any is removed
   * @param remove the members that the ring group is to remove now
   */
  record Step(
      Action action,
      List<GroupId> groups,
      List<String> causes,
      boolean joins,
      List<NodeId> remove) {
    static final Step STOP = new Step(Action.STOP, List.of(), List.of(), false, List.of());

    String harm() {
      return Stream.concat(
              Stream.of("without it there is no majority in " + Trouble.some(groups)),
              causes.stream())
          .collect(Collectors.joining("; "));
    }
  }

  private final long replicaBytes;
  private final boolean waitsForAbsentNodes;
  private final boolean mayGiveBack;

  /**
   * The nodes that were seen to stay. A node that falls silent remains here, as it may be paused.
   */
  private final Set<NodeId> staying = new HashSet<>();

  /** The nodes that were seen to stop. */
  private final Set<NodeId> stopped = new HashSet<>();

  private boolean hasPlannedMoves;
  private boolean haveMovesBegun;

  private List<NodeId> toRemove = List.of();
  private Duration toRemoveFrom = Duration.ZERO;
  private Duration repairCountsUntil = Duration.ZERO;

  /**
   * @param replicaBytes the mean size of a replica on disk
   * @param mayGiveBack whether this node may leave a sole founder alone with the shards
   */
  Leaving(long replicaBytes, boolean waitsForAbsentNodes, boolean mayGiveBack) {
    this.mayGiveBack = mayGiveBack;
    this.replicaBytes = replicaBytes;
    this.waitsForAbsentNodes = waitsForAbsentNodes;
  }

  /** Returns what follows from a survey, {@code elapsed} after the shutdown began. */
  Step next(HealthCheck health, Duration elapsed) {
    noteWhoStays(health);
    int replicas = health.now().placement().replicas();
    LeaveCheck check =
        new LeaveCheck(health, replicas, elapsed.compareTo(EARLY) < 0, waitsForAbsentNodes);
    List<GroupView> endangered = check.endangered();
    long mayStay = mayStay(health, elapsed);
    haveMovesBegun |= toRemove.stream().anyMatch(node -> !isMember(health, node));
    if (mayStay == 0) {
      return Step.STOP;
    } else if (endangered.isEmpty()) {
      return stopSafely(health, replicas);
    }
    List<String> causes = new ArrayList<>(check.causes(endangered));
    List<GroupId> groups = endangered.stream().map(GroupView::id).toList();
    Evacuation plan = Evacuation.of(health, replicas, mayGiveBack);
    if (helps(plan, health.now(), check, endangered)) {
      List<NodeId> full = health.now().withoutRoom(plan.voters(), replicaBytes);
      if (full.isEmpty() || plan.removed().isEmpty()) {
        hasPlannedMoves = true;
        return new Step(
            Action.WAIT_FOR_MOVES, groups, causes, plan.joins(), due(plan.removed(), elapsed));
      }
      causes.add("the disks of " + full + " have no room for further shards");
    }
    toRemove = List.of();
    boolean mayMoveLater =
        (hasPlannedMoves || (elapsed.compareTo(EARLY) < 0 && hasSpareNodes(health)))
            && mayStay > replicas / 2
            && endangered.stream().anyMatch(group -> !group.holders().isEmpty());
    Action action = mayMoveLater ? Action.WAIT_FOR_NODES : withoutMoves(check, endangered, elapsed);
    return new Step(action, groups, causes, false, List.of());
  }

  /**
   * The last voter of the ring group stays a member while the others are removed, and their moves
   * may make its stop safe. It is removed all the same, or its shards would lack a replica.
   */
  private Step stopSafely(HealthCheck health, int replicas) {
    if (!haveMovesBegun) {
      return Step.STOP;
    }
    Evacuation plan = Evacuation.of(health, replicas, mayGiveBack);
    boolean isLeftOver =
        plan.removed().equals(List.of(health.self()))
            && health.now().withoutRoom(plan.voters(), replicaBytes).isEmpty();
    return isLeftOver
        ? new Step(Action.STOP, List.of(), List.of(), false, plan.removed())
        : Step.STOP;
  }

  private static boolean isMember(HealthCheck health, NodeId node) {
    return health.now().placement().members().stream().anyMatch(it -> it.node().equals(node));
  }

  /**
   * A node reserves its stop when its shutdown begins, so a quick stop is not taken for a pause.
   */
  private void noteWhoStays(HealthCheck health) {
    for (NodeReport report : health.now().reports()) {
      if (report.phase().isShuttingDown()) {
        stopped.add(report.node());
      } else {
        staying.add(report.node());
        stopped.remove(report.node());
      }
      report.reserved().stream()
          .map(NodeReport.Stop::node)
          .filter(health.isReachable().negate())
          .forEach(stopped::add);
    }
  }

  /**
   * Returns how many other nodes may stay. Nodes that were silent from the beginning count for the
   * first seconds, as this node may be cut off for a moment, or may have just started.
   */
  private long mayStay(HealthCheck health, Duration elapsed) {
    boolean countsSilent =
        elapsed.compareTo(EARLY) < 0 && (waitsForAbsentNodes || hasSpareNodes(health));
    return Survey.nodesOf(health.now().placement()).stream()
        .filter(node -> !node.equals(health.self()) && !stopped.contains(node))
        .filter(node -> countsSilent || staying.contains(node) || health.stays(node))
        .count();
  }

  private static boolean hasSpareNodes(HealthCheck health) {
    return health.now().placement().nodes().size() > health.now().placement().replicas();
  }

  /** Returns whether the plan saves a group that waiting alone would not save. */
  private static boolean helps(
      Evacuation plan, Survey now, LeaveCheck check, List<GroupView> endangered) {
    return now.placement().isCurrent()
        && check.hasMajority(now.group(Survey.RING).orElseThrow())
        && endangered.stream()
            .filter(group -> check.hasMajority(group) && !check.becomesSafe(group))
            .anyMatch(group ->
                check.wouldBeSafeOn(group, plan.voters().getOrDefault(group.id(), List.of())));
  }

  /** Returns the members once each plan has named them for a while, which a short pause is not. */
  private List<NodeId> due(List<NodeId> members, Duration elapsed) {
    if (!toRemove.containsAll(members)) {
      toRemoveFrom = elapsed.plus(BEFORE_MOVES);
    }
    toRemove = members;
    return elapsed.compareTo(toRemoveFrom) >= 0 ? members : List.of();
  }

  private Action withoutMoves(LeaveCheck check, List<GroupView> endangered, Duration elapsed) {
    if (endangered.stream().filter(check::hasMajority).anyMatch(check::becomesSafeByRepair)) {
      repairCountsUntil = elapsed.plus(AFTER_REPAIR);
    }
    if (elapsed.compareTo(repairCountsUntil) < 0
        || endangered.stream().filter(check::hasMajority).anyMatch(check::becomesSafe)) {
      return Action.WAIT_FOR_NODES;
    } else if (waitsForAbsentNodes && endangered.stream().anyMatch(check::canBeSafe)) {
      return endangered.stream().filter(check::canBeSafe).allMatch(check::isSafeIfFirst)
          ? Action.STOP
          : Action.WAIT_FOR_NODES;
    }
    return elapsed.compareTo(BEFORE_WARNING) < 0 ? Action.WAIT_FOR_NODES : Action.STOP_UNSAFELY;
  }
}
