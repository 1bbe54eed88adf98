package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a node that has ended from one that is not reached, by whom each node reports to hear. Two
 * nodes notice the end of a third at different moments, so a link counts as cut only if an earlier
 * survey showed that too. Pure.
 */
record PartitionDetector(HealthCheck check) {
  /** The knowledge of a node that this one does not reach. */
  enum Absence {
    /** Another node reaches it. */
    RUNS,
    /** Its machine refuses connections. */
    ENDED,
    UNKNOWN
  }

  Absence absenceOf(NodeId node) {
    if (isCut(check.self(), node)) {
      return Absence.RUNS;
    }
    return check.isRefusing().test(node) && !runs(check.now(), node)
        ? Absence.ENDED
        : Absence.UNKNOWN;
  }

  /**
   * Returns a finding for each node with cut links, and for the other nodes that are away.
   *
   * @param degraded the shards that are served but lack a replica
   */
  List<Finding> problems(List<NodeId> away, DegradedShards degraded) {
    String effect = degraded.sentence().map(it -> ". " + it).orElse("");
    return Stream.of(
            Survey.nodesOf(check.now().placement()).stream().flatMap(this::cutLinksOf),
            having(Absence.ENDED, away).map(nodes -> down(nodes, effect)),
            having(Absence.UNKNOWN, away).map(nodes -> silent(nodes, effect)))
        .flatMap(findings -> findings)
        .toList();
  }

  private static Finding down(List<NodeId> nodes, String effect) {
    String names = namesOf(nodes);
    return nodes.size() == 1
        ? FindingCode.NODE_DOWN.of(
            nodes,
            names + " is down: its machine refuses connections" + effect,
            "start " + names + ", unless it runs behind a firewall")
        : FindingCode.NODE_DOWN.of(
            nodes,
            names + " are down: their machines refuse connections" + effect,
            "start " + names + ", unless they run behind a firewall");
  }

  private static Finding silent(List<NodeId> nodes, String effect) {
    boolean isOne = nodes.size() == 1;
    return FindingCode.NODE_UNREACHABLE.of(
        nodes,
        namesOf(nodes) + (isOne ? " is" : " are") + " silent, and may still run" + effect,
        "check " + (isOne ? "its machine" : "their machines") + " and the network");
  }

  private static String namesOf(List<NodeId> nodes) {
    List<String> names = nodes.stream().map(NodeId::value).toList();
    return names.size() == 1
        ? names.getFirst()
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }

  private Stream<List<NodeId>> having(Absence absence, List<NodeId> away) {
    List<NodeId> nodes = away.stream().filter(node -> absenceOf(node) == absence).toList();
    return nodes.isEmpty() ? Stream.of() : Stream.of(nodes);
  }

  /** Names each link once, at the first of its ends, so that all nodes have the same line. */
  private Stream<Finding> cutLinksOf(NodeId node) {
    Set<NodeId> others = new TreeSet<>();
    check.now().report(node).ifPresent(report -> others.addAll(report.unreachable()));
    check.now().reports().stream()
        .filter(report -> report.unreachable().contains(node))
        .forEach(report -> others.add(report.node()));
    others.removeIf(it -> it.compareTo(node) < 0 || !(isCut(node, it) || isCut(it, node)));
    return others.isEmpty()
        ? Stream.of()
        : Stream.of(
            FindingCode.LINK_CUT.of(
                Stream.concat(Stream.of(node), others.stream()).toList(),
                "the link between node %s and %s is cut, although both ends run"
                    .formatted(node, others),
                "check the network, and look for a quarantine in their logs"));
  }

  private boolean isCut(NodeId from, NodeId to) {
    return Stream.of(check.now(), check.earlier())
        .allMatch(survey ->
            survey.report(from).filter(it -> it.unreachable().contains(to)).isPresent()
                && runs(survey, to));
  }

  /** A node without replicas may know no nodes yet, and then misses none. */
  private static boolean runs(Survey survey, NodeId node) {
    return survey.report(node).isPresent()
        || survey.reports().stream()
            .anyMatch(it -> !it.replicas().isEmpty() && !it.unreachable().contains(node));
  }

  /** Returns whether all reachable nodes have just reported that they miss only the others. */
  boolean areWhole() {
    List<NodeId> nodes = Survey.nodesOf(check.now().placement());
    Predicate<NodeId> isReachable = check.isReachable();
    Set<NodeId> away = nodes.stream().filter(isReachable.negate()).collect(Collectors.toSet());
    return nodes.stream()
        .filter(isReachable)
        .map(check.now()::report)
        .allMatch(
            report -> report.filter(it -> Set.copyOf(it.unreachable()).equals(away)).isPresent());
  }
}
