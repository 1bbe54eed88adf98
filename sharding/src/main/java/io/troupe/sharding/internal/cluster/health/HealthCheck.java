package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.PlacementReport;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.RackRisk;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.NodeHealth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides what is degraded. Every start and every move passes through stages in which a replica
 * does not count, so a trouble is named only if it is certain, or has lasted since an earlier
 * survey. Pure.
 *
 * @param earlier some seconds older than {@code now}
 * @param isReachable as it is now, which may be newer than the surveys
 * @param isRefusing whether the machine of a node refuses connections to its port
 * @param hasBegun whether a shard was known to have had a log before {@code now} was taken
 * @param repairs what the store's settings let it repair by itself
 */
public record HealthCheck(
    NodeId self,
    Survey now,
    Survey earlier,
    Predicate<NodeId> isReachable,
    Predicate<NodeId> isRefusing,
    IntPredicate hasBegun,
    SelfRepairs.Enabled repairs) {
  /** Creates the check of a node that knows only the surveys, and which nodes it reaches. */
  public HealthCheck(NodeId self, Survey now, Survey earlier, Predicate<NodeId> isReachable) {
    this(self, now, earlier, isReachable, node -> false, shard -> false, SelfRepairs.Enabled.NONE);
  }

  /**
   * Returns the health of the store.
   *
   * @param isRefilling whether this node is being refilled: the ring group may not know that yet
   * @param problemsHere those that only this node can see
   */
  Health health(boolean isRefilling, List<Finding> problemsHere) {
    Placement placement = now.placement();
    List<Integer> unavailable = new ArrayList<>();
    Map<Remedy, List<Integer>> remedies = new EnumMap<>(Remedy.class);
    List<Integer> degraded = new ArrayList<>();
    PartitionDetector links = new PartitionDetector(this);
    Map<NodeId, PartitionDetector.Absence> absences = new HashMap<>();
    for (int shard = 0; shard < placement.table().keys().shards(); shard++) {
      GroupView group = now.shards().get(shard);
      if (!isServed(group)) {
        unavailable.add(shard);
        List<PartitionDetector.Absence> absent =
            group.holdersAndVoters().stream()
                .filter(isReachable.negate())
                .map(node -> absences.computeIfAbsent(node, links::absenceOf))
                .toList();
        Remedy remedy =
            absent.isEmpty() && hasLostAllDisks(group)
                ? Remedy.MOUNT_OR_RESTORE
                : remedy(group.id()).given(absent);
        remedies.computeIfAbsent(remedy, it -> new ArrayList<>()).add(shard);
      } else if (!group.holders().stream().allMatch(node -> isWell(group, node))) {
        degraded.add(shard);
      }
    }
    ShardPlanner planner = new ShardPlanner(placement.table().keys(), placement.nodesOf(0).size());
    List<NodeId> nodes = placement.nodes();
    Map<NodeId, List<GroupView>> held = groupsByNode();
    Stream<NodeId> reported = placement.refilled().stream().filter(nodes::contains);
    List<NodeId> away = nodes.stream().filter(isReachable.negate()).toList();
    List<NodeId> refilled =
        isRefilling
            ? Stream.concat(reported, Stream.of(self)).distinct().sorted().toList()
            : reported.toList();
    boolean canMove = isServed(now.group(Survey.RING).orElseThrow());
    PlacementReport racks = planner.report(placement.members());

    List<Finding> found = new ArrayList<>(reportedBy(nodes, problemsHere));
    found.addAll(links.problems(away, replicasOf(degraded)));
    nodes.forEach(node ->
        found.addAll(
            problemsOf(node, held.getOrDefault(node, List.of()), refilled.contains(node))));
    found.addAll(new OwnGroupCheck(now, earlier).findings(isReachable));
    remedies.forEach(
        (remedy, shards) -> found.add(remedy.of(shards, concerned(remedy, shards, away))));
    if (!canMove && remedies.isEmpty()) { // the remedies of the shards mend the ring group, too
      found.add(ringWithoutMajority(away));
    }
    found.addAll(ReplicaCountCheck.problems(placement, !away.isEmpty() || !degraded.isEmpty()));
    List<String> here = problemsHere.stream().map(Finding::line).toList();
    List<String> ofNodes =
        found.stream().map(Finding::line).filter(line -> !here.contains(line)).toList();
    found.addAll(RackRisk.in(racks));
    return new Health(
        away, unavailable, degraded, canMove, racks, refilled, here, ofNodes, Causes.among(found));
  }

  private DegradedShards replicasOf(List<Integer> degraded) {
    List<DegradedShards.Replicas> replicas = new ArrayList<>();
    for (int shard : degraded) {
      GroupView group = now.shards().get(shard);
      long healthy = group.holders().stream().filter(node -> isWell(group, node)).count();
      replicas.add(new DegradedShards.Replicas((int) healthy, group.holders().size()));
    }
    return new DegradedShards(replicas, now.shards().size());
  }

  /** Returns the nodes on which the operator must act. */
  private List<NodeId> concerned(Remedy remedy, List<Integer> shards, List<NodeId> away) {
    return remedy == Remedy.MOUNT_OR_RESTORE
        ? shards.stream()
            .map(now.placement()::nodesOf)
            .flatMap(List::stream)
            .distinct()
            .sorted()
            .toList()
        : away;
  }

  private List<Finding> reportedBy(List<NodeId> nodes, List<Finding> problemsHere) {
    Map<NodeId, List<Finding>> byNode = new LinkedHashMap<>(Map.of(self, problemsHere));
    nodes.forEach(node -> reportOf(node).ifPresent(it -> byNode.putIfAbsent(node, it.problems())));
    return Causes.reported(self, byNode);
  }

  private Finding ringWithoutMajority(List<NodeId> away) {
    return remedyIn(now, Survey.RING) == Remedy.RECOVER
        ? FindingCode.RING_UNAVAILABLE.of(
            "the group ring has lost the disks of a majority",
            "run `troupe recover`, which gives up no write of a shard that is served")
        : FindingCode.RING_UNAVAILABLE.of(
            away,
            "the group ring has no majority, so no node can join, be drained or be replaced",
            "bring back its voters " + now.group(Survey.RING).orElseThrow().holdersAndVoters());
  }

  /**
   * Until an election, a whole replica may seem stale: it does not know what is committed. So a
   * restore is advised only if the earlier survey came to that result for the same reasons.
   */
  private Remedy remedy(GroupId shard) {
    Remedy remedy = remedyIn(now, shard);
    return remedy != Remedy.RESTORE || (remedyIn(earlier, shard) == remedy && isUnchanged(shard))
        ? remedy
        : Remedy.UNCLEAR;
  }

  /** Returns whether a group is a shard that has begun, and of which no node has a log. */
  private boolean hasLostAllDisks(GroupView group) {
    if (!group.isEmptyEverywhere() || !group.holders().stream().allMatch(isReachable)) {
      return false;
    }
    int shard = now.shards().indexOf(group);
    return shard >= 0 && hasBegun.test(shard);
  }

  /** Returns whether no node of a shard has restarted, and each replica is as damaged as it was. */
  private boolean isUnchanged(GroupId shard) {
    GroupView before = earlier.group(shard).orElseThrow();
    GroupView after = now.group(shard).orElseThrow();
    return after.holdersAndVoters().stream()
        .allMatch(node ->
            runOf(earlier, node).equals(runOf(now, node))
                && before.isDamagedOn(node) == after.isDamagedOn(node)
                && before.trouble(node).equals(after.trouble(node)));
  }

  private static Optional<Long> runOf(Survey survey, NodeId node) {
    return survey.report(node).map(NodeReport::run);
  }

  private Remedy remedyIn(Survey survey, GroupId shard) {
    return Remedy.of(
        survey.group(shard).orElseThrow(), survey.group(Survey.RING).orElseThrow(), isReachable);
  }

  boolean isServed(GroupView group) {
    return new Quorum(now, isReachable, Optional.empty(), this::trouble)
            .holds(group, group.majorities(), (node, trouble) -> !trouble.costsVote())
        && !(group.isLeaderless()
            && earlier.group(group.id()).filter(GroupView::isLeaderless).isPresent());
  }

  /** Returns whether a node is another one that runs, and has not said that it stops. */
  public boolean stays(NodeId node) {
    return !node.equals(self)
        && isReachable.test(node)
        && now.report(node).filter(report -> report.phase().isShuttingDown()).isEmpty();
  }

  private boolean isWell(GroupView group, NodeId node) {
    return isReachable.test(node) && trouble(group, node).isEmpty();
  }

  /** Returns the trouble of a reachable node that the group needs, if it is certain or lasts. */
  public Optional<Trouble> trouble(GroupView group, NodeId node) {
    if (!isReachable.test(node) || !needs(group, node)) {
      return Optional.empty();
    }
    Optional<Trouble> trouble = now.trouble(group, node);
    if (trouble.isPresent()) {
      return trouble
          .filter(it -> it.isCertain() || hadTrouble(group.id(), node))
          .map(it ->
              wasLeftEmpty(group.id(), node) || hasLostAllDisks(group) ? it : it.ofNewReplica());
    }
    long due = earlier.committedIndex(group.id());
    return group
        .replica(node)
        .filter(replica -> group.isLed() && replica.storedIndex() < due)
        .map(replica -> Trouble.BEHIND);
  }

  private static boolean needs(GroupView group, NodeId node) {
    return group.staysOn(node) || (group.holders().contains(node) && group.isVoter(node));
  }

  /** Returns whether the replica was empty seconds ago, when its group had entries already. */
  private boolean wasLeftEmpty(GroupId id, NodeId node) {
    return earlier.committedIndex(id) > 0
        && earlier
            .group(id)
            .flatMap(group -> earlier.trouble(group, node))
            .equals(Optional.of(Trouble.EMPTY));
  }

  private boolean hadTrouble(GroupId id, NodeId node) {
    return earlier
        .group(id)
        .filter(group -> needs(group, node))
        .flatMap(group -> earlier.trouble(group, node))
        .isPresent();
  }

  /** Returns the groups that need each node. */
  private Map<NodeId, List<GroupView>> groupsByNode() {
    Map<NodeId, List<GroupView>> held = new HashMap<>();
    for (GroupView group : now.groups()) {
      for (NodeId node : group.holders()) {
        if (needs(group, node)) {
          held.computeIfAbsent(node, first -> new ArrayList<>()).add(group);
        }
      }
    }
    return held;
  }

  /** Returns what the reports show of a node, with one finding of each code. */
  private Collection<Finding> problemsOf(NodeId node, List<GroupView> held, boolean isRefilled) {
    Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
    held.forEach(group -> trouble(group, node).ifPresent(troubles::add));
    if (isRefilled) {
      troubles.add(Trouble.LACKS_STATE);
    }
    if (reportOf(node).filter(report -> report.disk().isShort()).isPresent()) {
      troubles.add(Trouble.FULL);
    }
    Map<String, Finding> byCode = new LinkedHashMap<>();
    troubles.stream().map(it -> it.findingOf(node)).forEach(it -> byCode.put(it.code(), it));
    if (reportOf(node).stream()
        .flatMap(report -> report.problems().stream())
        .anyMatch(FindingCode.COPIES_UNDER_WAY::isOf)) {
      byCode.computeIfPresent(FindingCode.DISK_LOST.code(), (code, lost) -> whileFilled(lost));
    }
    return byCode.values();
  }

  private static Finding whileFilled(Finding lost) {
    return FindingCode.DISK_LOST.of(
        lost.nodes(), lost.summary(), "it is being rebuilt: wait, and stop no other node");
  }

  private Optional<NodeReport> reportOf(NodeId node) {
    return now.report(node).filter(report -> isReachable.test(node));
  }

  /** Returns each node that the placement names. */
  List<NodeHealth> nodes() {
    Map<NodeId, List<GroupView>> held = groupsByNode();
    return Survey.nodesOf(now.placement()).stream()
        .map(node -> node(node, held.getOrDefault(node, List.of())))
        .toList();
  }

  private NodeHealth node(NodeId node, List<GroupView> held) {
    Optional<NodeReport> report = reportOf(node);

    Predicate<GroupView> counts =
        group -> isWell(group, node) && now.trouble(group, node).isEmpty();
    NodeReport.Disk disk = report.map(NodeReport::disk).orElse(new NodeReport.Disk(0, 0));
    return new NodeHealth(
        node,
        report
            .map(known ->
                known.phase().isShuttingDown()
                    ? NodeHealth.State.STOPPING
                    : NodeHealth.State.valueOf(known.phase().name()))
            .orElse(isReachable.test(node) ? NodeHealth.State.UNKNOWN : NodeHealth.State.AWAY),
        held.size(),
        (int) held.stream().filter(counts.negate()).count(),
        report.isEmpty() ? 0 : held.stream().mapToLong(group -> lag(group, node)).max().orElse(0),
        disk.freeBytes(),
        disk.totalBytes(),
        Stream.concat(
                problemsOf(node, held, /* isRefilled= */ false).stream(),
                reportedBy(List.of(node), List.of()).stream())
            .map(Finding::line)
            .toList());
  }

  private static long lag(GroupView group, NodeId node) {
    return group.committedIndex() - group.replica(node).map(ReplicaReport::storedIndex).orElse(0L);
  }
}
