package io.troupe.sharding.internal.cluster.leave;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.cluster.health.GroupView;
import io.troupe.sharding.internal.cluster.health.HealthCheck;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A plan to give the shards of the nodes that stop, or are away, to the nodes that stay. Pure.
 *
 * @param joins whether this node becomes a member again, in the place of one that is away
 * @param removed the members that are to take no shards any more. Each joins again when it is back
 * @param voters the nodes of each shard after the moves; for the ring group, the remaining members
 */
record Evacuation(boolean joins, List<NodeId> removed, Map<GroupId, List<NodeId>> voters) {

  /**
   * Returns the plan. At least {@code replicas} members remain, even if some of them stop. Members
   * that are away are removed first, as no shard can move to them.
   *
   * @param mayGiveBack whether this node may leave a sole founder alone with the shards
   */
  static Evacuation of(HealthCheck health, int replicas, boolean mayGiveBack) {
    Survey now = health.now();
    List<RingMember> members = new ArrayList<>(now.placement().members());
    boolean joins = mustJoin(health, replicas);
    if (joins) {
      members.add(RingMember.of(health.self()));
    }
    List<NodeId> nodes =
        members.stream().map(RingMember::node).sorted(Comparator.reverseOrder()).toList();
    List<NodeId> stopping =
        nodes.stream().filter(health.isReachable()).filter(it -> !health.stays(it)).toList();
    Optional<NodeId> kept = lastRingVoter(health, nodes, stopping);
    boolean givesBack =
        mayGiveBack
            && nodes.size() == 2
            && stopping.equals(List.of(health.self()))
            && nodes.stream().anyMatch(health::stays);
    List<NodeId> removed =
        Stream.concat(nodes.stream().filter(node -> isAway(health, node)), stopping.stream())
            .filter(node -> !kept.equals(Optional.of(node)))
            .limit(givesBack ? 1 : Math.max(0, members.size() - replicas))
            .toList();
    List<RingMember> rest = members.stream().filter(it -> !removed.contains(it.node())).toList();
    Map<GroupId, List<NodeId>> voters = new HashMap<>(now.planned(rest, replicas));
    voters.put(Survey.RING, rest.stream().map(RingMember::node).toList());
    return new Evacuation(joins, removed, voters);
  }

  /** A member may die after this node was removed. Too few members run then for any move. */
  private static boolean mustJoin(HealthCheck health, int replicas) {
    Placement now = health.now().placement();
    List<NodeId> members = now.members().stream().map(RingMember::node).toList();
    return !members.contains(health.self())
        && !now.drained().contains(health.self())
        && members.size() >= replicas
        && members.stream().filter(node -> !isAway(health, node)).count() < replicas;
  }

  /** A node that only this node does not hear would join again at once. */
  private static boolean isAway(HealthCheck health, NodeId node) {
    return !health.isReachable().test(node)
        && health.now().reports().stream().allMatch(report -> report.unreachable().contains(node));
  }

  /** The ring group gets new voters only while one of its voters is a member. */
  private static Optional<NodeId> lastRingVoter(
      HealthCheck health, List<NodeId> members, List<NodeId> stopping) {
    GroupView ring = health.now().group(Survey.RING).orElseThrow();
    return members.stream().filter(health::stays).anyMatch(ring::isVoter)
        ? Optional.empty()
        : stopping.stream().filter(ring::isVoter).min(Comparator.naturalOrder());
  }
}
