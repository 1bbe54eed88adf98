package io.troupe.sharding.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.PlacementReport;
import io.troupe.sharding.internal.common.FindingCode;
import io.troupe.sharding.internal.common.RackRisk;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The problems of the sharded store. A node judges by the nodes that it can reach, and by what they
 * reported of their replicas, up to five seconds ago. A replica that starts or catches up is a
 * problem only if that has lasted for five seconds.
 *
 * @param away the unreachable nodes that are members or still hold shards. They may still run:
 *     {@code ofNodes} says what is known of them
 * @param unavailable the shards that have no reachable majority of replicas that count, or no
 *     leader
 * @param degraded the shards that have a majority, but lack a replica
 * @param canMove whether the ring group has a majority, without which no shard begins to move
 * @param report where the racks and weights of the members prevent a good placement
 * @param refilled the nodes whose state was damaged, until they have all their shards again
 * @param here the problems of the state on this node's disk, and others that only it can see
 * @param ofNodes the problems that the reports of the nodes show, such as a lost disk, and what to
 *     do about the shards that are not served
 * @param findings all that is wrong, the gravest first, with one finding for each cause
 */
public record Health(
    List<NodeId> away,
    List<Integer> unavailable,
    List<Integer> degraded,
    boolean canMove,
    PlacementReport report,
    List<NodeId> refilled,
    List<String> here,
    List<String> ofNodes,
    List<Finding> findings) {

  public Health {
    away = List.copyOf(away);
    unavailable = List.copyOf(unavailable);
    degraded = List.copyOf(degraded);
    refilled = List.copyOf(refilled);
    here = List.copyOf(here);
    ofNodes = List.copyOf(ofNodes);
    findings = List.copyOf(findings);
  }

  /** Creates a health whose findings all have the code {@code other}. */
  public Health(
      List<NodeId> away,
      List<Integer> unavailable,
      List<Integer> degraded,
      boolean canMove,
      PlacementReport report,
      List<NodeId> refilled,
      List<String> here,
      List<String> ofNodes) {
    this(
        away,
        unavailable,
        degraded,
        canMove,
        report,
        refilled,
        here,
        ofNodes,
        withoutCodes(away, unavailable, degraded, canMove, report, refilled, here, ofNodes));
  }

  /** Creates the health of a store whose nodes report no problem. */
  public Health(
      List<NodeId> away,
      List<Integer> unavailable,
      List<Integer> degraded,
      boolean canMove,
      PlacementReport report,
      List<NodeId> refilled,
      List<String> here) {
    this(away, unavailable, degraded, canMove, report, refilled, here, List.of());
  }

  /** Creates the health of a store whose disks are in order. */
  public Health(
      List<NodeId> away,
      List<Integer> unavailable,
      List<Integer> degraded,
      boolean canMove,
      PlacementReport report) {
    this(away, unavailable, degraded, canMove, report, List.of(), List.of());
  }

  /** Returns the {@linkplain Finding#line line} of each finding, or none if all is well. */
  public List<String> problems() {
    return findings.stream().map(Finding::line).collect(Collectors.toCollection(ArrayList::new));
  }

  private static List<Finding> withoutCodes(
      List<NodeId> away,
      List<Integer> unavailable,
      List<Integer> degraded,
      boolean canMove,
      PlacementReport report,
      List<NodeId> refilled,
      List<String> here,
      List<String> ofNodes) {
    List<String> problems = new ArrayList<>(here);
    if (!refilled.isEmpty()) {
      problems.add(
          "nodes whose state was damaged, and is not whole again yet: "
              + refilled
              + ". Stop no other node meanwhile");
    }
    if (!away.isEmpty()) {
      problems.add("nodes that are away: " + away);
    }
    problems.addAll(ofNodes);
    if (!unavailable.isEmpty()) {
      problems.add("shards that have no majority and are not served: " + unavailable);
    }
    if (!degraded.isEmpty()) {
      problems.add("number of shards that are served but lack a replica: " + degraded.size());
    }
    if (!canMove) {
      problems.add("the group ring has no majority: no node can join, be drained or be replaced");
    }
    if (report != null) { // programs of earlier releases pass null in their tests
      RackRisk.in(report).forEach(finding -> problems.add(finding.summary()));
    }
    return problems.stream().map(FindingCode::ofLine).toList();
  }
}
