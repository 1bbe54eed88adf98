package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The reports that the nodes gave at about the same time, and the groups that they show. Immutable.
 */
public final class Survey {
  public static final GroupId RING = new GroupId("ring");

  /** A received replica needs room for itself, and as much again while RocksDB compacts it. */
  private static final int ROOM_FOR_REPLICA = 2;

  private final Placement placement;
  private final boolean asksOthers;
  private final Map<NodeId, NodeReport> reports;
  private final Map<GroupId, GroupView> groups;
  private final List<GroupView> shards;

  Survey(Placement placement, Collection<NodeReport> answers) {
    this(placement, /* asksOthers= */ true, answers);
  }

  /**
   * @param asksOthers false if the other nodes were not asked, so that their silence means nothing
   */
  private Survey(Placement placement, boolean asksOthers, Collection<NodeReport> answers) {
    this.placement = placement;
    this.asksOthers = asksOthers;
    this.reports = byNode(answers);
    this.groups = new LinkedHashMap<>();
    Map<GroupId, Map<NodeId, ReplicaReport>> replicas = new HashMap<>();
    for (NodeReport report : reports.values()) {
      report
          .replicas()
          .forEach((group, replica) ->
              replicas.computeIfAbsent(group, id -> new TreeMap<>()).put(report.node(), replica));
    }
    List<NodeReport> damaged = reports.values().stream().filter(NodeReport::isDamaged).toList();
    List<NodeId> silent =
        placement.nodes().stream().filter(it -> !reports.containsKey(it)).toList();
    add(RING, placement.ringVoters(), placement.ringVoters(), List.of(), silent, replicas);
    for (int shard = 0; shard < placement.table().keys().shards(); shard++) {
      List<NodeId> holders = placement.nodesOf(shard);
      add(
          shard(shard),
          holders,
          placement.moves().getOrDefault(shard, holders),
          damaged.isEmpty() ? List.of() : damagedIn(shard, damaged),
          silent,
          replicas);
    }
    this.shards = groups.values().stream().skip(1).toList();
    for (GroupId group : new TreeSet<>(replicas.keySet())) {
      add(group, List.of(), List.of(), List.of(), silent, replicas);
    }
  }

  private Survey(
      Survey withSameGroups,
      Placement placement,
      boolean asksOthers,
      Collection<NodeReport> answers) {
    this.placement = placement;
    this.asksOthers = asksOthers;
    this.reports = byNode(answers);
    this.groups = withSameGroups.groups;
    this.shards = withSameGroups.shards;
  }

  private static Map<NodeId, NodeReport> byNode(Collection<NodeReport> answers) {
    Map<NodeId, NodeReport> sorted = new LinkedHashMap<>();
    answers.stream()
        .sorted(Comparator.comparing(NodeReport::node))
        .forEachOrdered(it -> sorted.put(it.node(), it));
    return sorted;
  }

  /** Returns a later survey, which shares the groups of this one if nothing has changed them. */
  Survey next(Placement now, Collection<NodeReport> answers) {
    boolean hasSameGroups =
        now.equals(placement)
            && answers.size() == reports.size()
            && answers.stream()
                .allMatch(it -> report(it.node()).filter(it::hasSameReplicas).isPresent());
    return hasSameGroups
        ? new Survey(this, now, /* asksOthers= */ true, answers)
        : new Survey(now, answers);
  }

  /** Returns whether two surveys are known to have the same placement, nodes and replicas. */
  @SuppressWarnings("ReferenceEquality") // only next shares them
  boolean sharesGroupsWith(Survey other) {
    return asksOthers == other.asksOthers && groups == other.groups;
  }

  private void add(
      GroupId group,
      List<NodeId> holders,
      List<NodeId> target,
      List<NodeId> damaged,
      List<NodeId> silent,
      Map<GroupId, Map<NodeId, ReplicaReport>> replicas) {
    Map<NodeId, ReplicaReport> found = Objects.requireNonNullElse(replicas.remove(group), Map.of());
    groups.put(group, new GroupView(group, holders, target, found, damaged, silent));
  }

  private static List<NodeId> damagedIn(int shard, List<NodeReport> damaged) {
    return damaged.stream().filter(it -> !it.isWhole(shard)).map(NodeReport::node).toList();
  }

  /** Returns a survey in which nobody was asked. */
  static Survey none(Placement placement) {
    return new Survey(placement, false, List.of());
  }

  static GroupId shard(int number) {
    return new GroupId("shard-" + number);
  }

  /** Returns every node that the placement names, sorted. */
  public static List<NodeId> nodesOf(Placement placement) {
    return Stream.of(
            placement.nodes().stream(),
            placement.ringVoters().stream(),
            placement.drained().stream(),
            placement.moves().values().stream().flatMap(List::stream))
        .flatMap(nodes -> nodes)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns the nodes that each shard will have among these members. Moves begin a few at a time,
   * so the placement does not show all that are to come.
   */
  public Map<GroupId, List<NodeId>> planned(List<RingMember> members, int replicas) {
    ShardTable table = placement.table();
    List<List<NodeId>> rows = new ArrayList<>(table.replicas());
    placement.moves().forEach(rows::set);
    List<List<NodeId>> next =
        new ShardPlanner(table.keys(), replicas)
            .next(members, new ShardTable(table.epoch(), table.keys(), rows))
            .table()
            .replicas();
    Map<GroupId, List<NodeId>> planned = new HashMap<>();
    for (int shard = 0; shard < next.size(); shard++) {
      planned.put(shard(shard), next.get(shard));
    }
    return planned;
  }

  /**
   * Returns the nodes whose disks have no room for the replicas that a plan gives them.
   *
   * @param replicaBytes the mean size of a replica on disk
   */
  public List<NodeId> withoutRoom(Map<GroupId, List<NodeId>> planned, long replicaBytes) {
    Map<NodeId, Long> neededBytes = new HashMap<>();
    for (GroupView group : shards) {
      planned.getOrDefault(group.id(), List.of()).stream()
          .filter(node -> !group.holders().contains(node))
          .forEach(node -> neededBytes.merge(node, ROOM_FOR_REPLICA * replicaBytes, Long::sum));
    }
    return reports().stream()
        .filter(report -> report.disk().totalBytes() > 0)
        .filter(report -> neededBytes.getOrDefault(report.node(), 0L) > report.disk().freeBytes())
        .map(NodeReport::node)
        .toList();
  }

  /** Returns the same reports with a newer placement. */
  Survey with(Placement newer) {
    return newer.equals(placement) ? this : new Survey(newer, asksOthers, reports.values());
  }

  /** Returns the same reports, with the reachable nodes that sent none taken to be well. */
  public Survey excusingSilence() {
    return new Survey(this, placement, false, reports.values());
  }

  /** Returns this survey with only some of its reports. */
  Survey only(Predicate<NodeReport> isKept) {
    return new Survey(placement, asksOthers, reports.values().stream().filter(isKept).toList());
  }

  public Placement placement() {
    return placement;
  }

  public Collection<NodeReport> reports() {
    return reports.values();
  }

  public Optional<NodeReport> report(NodeId node) {
    return Optional.ofNullable(reports.get(node));
  }

  /** Returns the ring group, the shards by number, and then the application's groups. */
  public Collection<GroupView> groups() {
    return groups.values();
  }

  /** Returns the groups of the shards, by number. */
  public List<GroupView> shards() {
    return shards;
  }

  public Optional<GroupView> group(GroupId id) {
    return Optional.ofNullable(groups.get(id));
  }

  /** Returns the index that a group was seen to have committed; 0 if it was not seen. */
  long committedIndex(GroupId id) {
    return group(id).map(GroupView::committedIndex).orElse(0L);
  }

  /** Returns why a group cannot rely on a node at this moment, apart from any lag. */
  public Optional<Trouble> trouble(GroupView group, NodeId node) {
    if (!reports.containsKey(node)) {
      return asksOthers ? Optional.of(Trouble.SILENT) : Optional.empty();
    }
    return group.trouble(node);
  }
}
