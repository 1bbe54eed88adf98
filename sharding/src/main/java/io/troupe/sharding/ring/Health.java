package io.troupe.sharding.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.PlacementReport;
import java.util.ArrayList;
import java.util.List;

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
 */
public record Health(
    List<NodeId> away,
    List<Integer> unavailable,
    List<Integer> degraded,
    boolean canMove,
    PlacementReport report,
    List<NodeId> refilled,
    List<String> here,
    List<String> ofNodes) {

  public Health {
    away = List.copyOf(away);
    unavailable = List.copyOf(unavailable);
    degraded = List.copyOf(degraded);
    refilled = List.copyOf(refilled);
    here = List.copyOf(here);
    ofNodes = List.copyOf(ofNodes);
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

  /** Returns a line for each thing that is wrong, or none if all is well. */
  public List<String> problems() {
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
    report.findings().stream()
        .filter(Health::risksMajority)
        .forEach(finding -> problems.add(finding.toString()));
    return problems;
  }

  /** Five replicas in three racks share racks, and still survive the loss of any rack. */
  private static boolean risksMajority(PlacementReport.Finding finding) {
    return finding instanceof PlacementReport.TooFewRacks few
        && 2 * few.replicasPerRack() >= few.replicas();
  }
}
