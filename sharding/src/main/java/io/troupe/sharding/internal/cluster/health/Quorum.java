package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Majority;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Judges whether a group has a majority, for health, for {@code can-stop} and for a shutdown. They
 * differ in which {@link Trouble}s they bear, and in how long they look at a replica. Pure.
 *
 * @param stopping the node whose stop is in question, if any
 * @param ofReplica gives the trouble of a reachable node's replica
 */
public record Quorum(
    Survey now,
    Predicate<NodeId> isReachable,
    Optional<NodeId> stopping,
    BiFunction<GroupView, NodeId, Optional<Trouble>> ofReplica) {

  /** Returns whether, in each set of voters, most have only troubles that can be borne. */
  public boolean holds(
      GroupView group, List<List<NodeId>> setsOfVoters, BiPredicate<NodeId, Trouble> isBorne) {
    Predicate<NodeId> counts =
        node -> troubles(group, node).stream().allMatch(trouble -> isBorne.test(node, trouble));
    return setsOfVoters.stream().allMatch(voters -> Majority.of(voters, counts));
  }

  /** Returns all troubles of a node in a group, the gravest first. */
  public Set<Trouble> troubles(GroupView group, NodeId node) {
    if (!isReachable.test(node)) {
      return EnumSet.of(Trouble.AWAY);
    }
    Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
    ofReplica.apply(group, node).ifPresent(troubles::add);
    Optional<NodeReport> report = now.report(node);
    if (isStopping(node) || report.filter(it -> it.phase().isShuttingDown()).isPresent()) {
      troubles.add(Trouble.STOPPING);
    }
    if (report.filter(NodeReport::isDamaged).isPresent()) {
      troubles.add(Trouble.DAMAGED);
    }
    if (report.filter(it -> it.disk().isFull()).isPresent()) {
      troubles.add(Trouble.FULL);
    }
    if (stopping.isPresent() && report.isPresent() && isReserved(report.get())) {
      troubles.add(Trouble.RESERVED);
    }
    if (stopping.isPresent() && voterThatMisses(group, node).isPresent()) {
      troubles.add(Trouble.CUT_OFF);
    }
    return troubles;
  }

  /** Returns a line for the operator about one of the {@link #troubles}. */
  public String describe(GroupView group, NodeId node, Trouble trouble) {
    if (group.isOfApplication() && OwnGroupCheck.isLoss(trouble)) {
      return OwnGroupCheck.findingOf(group, node, trouble).line();
    }
    return voterThatMisses(group, node)
        .filter(voter -> trouble == Trouble.CUT_OFF)
        .map(voter -> "node %s does not reach node %s".formatted(voter, node))
        .orElseGet(() -> trouble.of(node));
  }

  boolean isReserved(NodeReport node) {
    return now.reports().stream()
        .flatMap(report -> report.reserved().stream())
        .anyMatch(stop -> stop.concerns(node));
  }

  private Optional<NodeId> voterThatMisses(GroupView group, NodeId node) {
    return now.reports().stream()
        .filter(report -> report.unreachable().contains(node) && group.isVoter(node))
        .map(NodeReport::node)
        .filter(other -> !isStopping(other) && group.isVoter(other))
        .findFirst();
  }

  private boolean isStopping(NodeId node) {
    return stopping.filter(node::equals).isPresent();
  }
}
