package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether every group keeps a majority if a node stops. A replica counts only if its node
 * has just said that it does. Pure.
 */
final class StopCheck {
  private final NodeId node;
  private final Survey now;
  private final Survey atCall;
  private final Map<GroupId, List<NodeId>> planned;
  private final Quorum quorum;

  /**
   * @param atCall an earlier survey: replicas must have all that was committed then
   */
  StopCheck(NodeId node, Survey now, Survey atCall) {
    this.node = node;
    this.now = now;
    this.atCall = atCall;
    this.planned = now.planned(now.placement().members(), now.placement().replicas());
    this.quorum =
        new Quorum(
            now, it -> now.report(it).isPresent(), Optional.of(node), this::troubleOfReplica);
  }

  /** Returns why the node must not stop, and what to do; nothing if it may. */
  List<String> obstacles() {
    List<GroupId> endangered = new ArrayList<>();
    List<GroupId> leaderless = new ArrayList<>();
    Set<String> causes = new LinkedHashSet<>();
    for (GroupView group : now.groups()) {
      List<List<NodeId>> sets =
          group.setsOfVoters(List.of(planned.getOrDefault(group.id(), List.of())));
      if (sets.stream().noneMatch(voters -> voters.contains(node))) {
        continue;
      } else if (group.leader().isEmpty()) {
        leaderless.add(group.id());
      }
      List<List<NodeId>> tooFew =
          sets.stream().filter(voters -> !keepsMajority(group, voters)).toList();
      if (!tooFew.isEmpty()) {
        endangered.add(group.id());
        tooFew.forEach(voters -> causes.addAll(causes(group, voters)));
      }
      causes.addAll(startingSuccessors(group));
    }
    List<String> obstacles = new ArrayList<>();
    if (!endangered.isEmpty()) {
      obstacles.add(
          "without node %s, there would be no majority in %s"
              .formatted(node, Trouble.some(endangered)));
    }
    obstacles.addAll(causes);
    if (!leaderless.isEmpty()) {
      obstacles.add("no leader has answered for " + Trouble.some(leaderless) + ": ask again");
    }
    return obstacles;
  }

  private boolean keepsMajority(GroupView group, List<NodeId> voters) {
    return quorum.holds(group, List.of(voters), (voter, trouble) -> false);
  }

  private List<String> causes(GroupView group, List<NodeId> voters) {
    List<String> doubts =
        voters.stream()
            .filter(voter -> !voter.equals(node))
            .flatMap(voter -> doubt(group, voter).stream())
            .toList();
    if (!doubts.isEmpty()) {
      return doubts;
    }
    List<NodeId> learners = group.next().stream().filter(it -> !group.isVoter(it)).toList();
    return learners.isEmpty()
        ? List.of("a group with fewer than three voters needs all of them: give it more")
        : learners.stream().map(Trouble.LEARNING::of).toList();
  }

  private Optional<String> doubt(GroupView group, NodeId other) {
    return quorum.troubles(group, other).stream()
        .findFirst()
        .map(trouble -> quorum.describe(group, other, trouble));
  }

  /** A new member needs no replica yet, as it votes only when it has caught up. */
  private Optional<Trouble> troubleOfReplica(GroupView group, NodeId other) {
    if (!group.isVoter(other)) {
      return Optional.empty();
    }
    Optional<Trouble> trouble =
        group.trouble(other).map(it -> group.committedIndex() > 0 ? it : it.ofNewReplica());
    if (trouble.isEmpty()
        && group.leader().isPresent()
        && !group.hasCaughtUp(other, atCall.committedIndex(group.id()))) {
      trouble = Optional.of(Trouble.BEHIND);
    }
    return trouble;
  }

  /** Such a node could take the lead, before messages to entities reach it. */
  private List<String> startingSuccessors(GroupView group) {
    return now.reports().stream()
        .filter(other -> other.phase() == NodeReport.Phase.STARTING && !other.node().equals(node))
        .filter(other -> group.trouble(other.node()).isEmpty())
        .map(other -> Trouble.STARTING.of(other.node()))
        .toList();
  }

  /** Returns whether another node that is about to stop goes first, so that this one gives way. */
  boolean givesWay() {
    return now.reports().stream()
        .anyMatch(other -> other.node().compareTo(node) < 0 && quorum.isReserved(other));
  }

  /** Returns what the operator should know, although it is no obstacle. */
  List<String> remarks() {
    return now.reports().stream()
        .filter(other -> !other.node().equals(node) && other.disk().isShort())
        .map(other -> Trouble.FULL.of(other.node()))
        .toList();
  }
}
