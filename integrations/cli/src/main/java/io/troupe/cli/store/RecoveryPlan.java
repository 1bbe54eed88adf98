package io.troupe.cli.store;

import io.troupe.cli.client.GroupView;
import io.troupe.cli.client.StatusView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The order of the survivors that loses least. Each group without a majority is continued by the
 * first survivor that holds it, so the one that is behind in the fewest groups comes first.
 *
 * @param survivors their names, in that order
 * @param groups those that have no majority among them, but a survivor
 * @param withoutSurvivor the groups that cannot be recovered
 */
record RecoveryPlan(List<String> survivors, List<Lost> groups, List<String> withoutSurvivor) {
  private static final Comparator<GroupView> BY_AGE =
      Comparator.comparing((GroupView replica) -> replica.lastIndex() > 0)
          .thenComparingLong(GroupView::term)
          .thenComparingLong(GroupView::lastIndex);

  /**
   * A group without a majority.
   *
   * @param node the survivor that continues it
   * @param newer a survivor with a newer replica, which is given up
   */
  record Lost(String group, String node, Optional<String> newer) {}

  /**
   * Plans from the status of each survivor.
   *
   * @param fixed the order, if the operator has chosen one; else empty
   */
  static RecoveryPlan of(List<StatusView> views, List<String> fixed) {
    List<String> names = views.stream().map(StatusView::self).sorted().toList();
    List<GroupView> replicas = views.stream().flatMap(view -> view.replicas().stream()).toList();
    StatusView placement = newestPlacement(views);

    Map<String, List<String>> holders = new LinkedHashMap<>();
    List<GroupView> ring =
        replicas.stream().filter(it -> it.group().equals(GroupView.RING) && it.hasLog()).toList();
    boolean isLostByLogs =
        !ring.isEmpty()
            && ring.stream()
                .noneMatch(it -> it.leader().isPresent() || hasMajority(it.voters(), names));
    if (isLostByLogs
        || isLeaderless(GroupView.RING, replicas)
        || !hasMajority(placement.ringVoters(), names)) {
      holders.put(GroupView.RING, ringHolders(placement.ringVoters(), ring));
    }
    for (StatusView.Shard shard : placement.table()) {
      if (!hasMajority(shard.nodes(), names)
          || isLeaderless(shard.group(), replicas)
          || (!shard.movingTo().isEmpty() && !hasMajority(shard.movingTo(), names))) {
        holders.put(shard.group(), shard.nodes());
      }
    }

    List<String> order = new ArrayList<>();
    List<Lost> groups = new ArrayList<>();
    List<String> left = new ArrayList<>(names);
    while (!left.isEmpty()) {
      String next =
          Collections.min(
              fixed.isEmpty() ? left : List.of(fixed.get(order.size())),
              Comparator.comparingLong(node ->
                  continuedBy(node, holders, replicas).stream()
                      .filter(lost -> lost.newer().isPresent())
                      .count()));
      List<Lost> continued = continuedBy(next, holders, replicas);
      continued.forEach(lost -> holders.remove(lost.group()));
      groups.addAll(continued);
      order.add(next);
      left.remove(next);
    }
    return new RecoveryPlan(order, groups, List.copyOf(holders.keySet()));
  }

  /**
   * Survivors on old copies of their disks seem to be a majority, and elect nobody. The nodes
   * decide whether such a group is lost; the plan must have its newest replica first in case it is.
   */
  private static boolean isLeaderless(String group, List<GroupView> replicas) {
    List<GroupView> ofGroup = replicas.stream().filter(it -> it.group().equals(group)).toList();
    return ofGroup.stream().anyMatch(GroupView::hasLog)
        && ofGroup.stream().allMatch(it -> it.leader().isEmpty());
  }

  /** The ring group may have stopped before its voters in the placement had any entries. */
  private static List<String> ringHolders(List<String> placed, List<GroupView> logs) {
    List<String> nodes = logs.stream().map(GroupView::node).toList();
    if (nodes.isEmpty()) {
      return placed;
    }
    return nodes.stream().anyMatch(placed::contains)
        ? nodes.stream().filter(placed::contains).toList()
        : nodes;
  }

  /** The survivor with the newest replica of the ring group knows best where the shards are. */
  private static StatusView newestPlacement(List<StatusView> views) {
    String newest =
        views.stream()
            .flatMap(view -> view.replicas().stream())
            .filter(replica -> replica.group().equals(GroupView.RING))
            .max(BY_AGE)
            .map(GroupView::node)
            .orElse("");
    return views.stream().filter(it -> it.self().equals(newest)).findFirst().orElse(views.get(0));
  }

  private static List<Lost> continuedBy(
      String node, Map<String, List<String>> holders, List<GroupView> replicas) {
    return holders.keySet().stream()
        .filter(group -> Objects.requireNonNull(holders.get(group)).contains(node))
        .map(group -> new Lost(group, node, newerThan(node, group, replicas)))
        .toList();
  }

  private static Optional<String> newerThan(String node, String group, List<GroupView> replicas) {
    List<GroupView> ofGroup = replicas.stream().filter(it -> it.group().equals(group)).toList();
    Optional<GroupView> own = ofGroup.stream().filter(it -> it.node().equals(node)).findFirst();
    return ofGroup.stream()
        .filter(one -> own.isEmpty() || isNewer(one, own.get()))
        .max(BY_AGE)
        .map(GroupView::node);
  }

  /** A replica may have heard of a later term, and still lack entries that are committed. */
  private static boolean isNewer(GroupView one, GroupView other) {
    return one.commitIndex() > other.lastIndex()
        || (other.commitIndex() <= one.lastIndex() && BY_AGE.compare(one, other) > 0);
  }

  private static boolean hasMajority(List<String> voters, List<String> survivors) {
    return 2 * voters.stream().filter(survivors::contains).count() > voters.size();
  }
}
