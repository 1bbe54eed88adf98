package io.troupe.sharding.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.PlacementReport;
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

  /** Returns the {@linkplain Finding#line line} of each finding, or none if all is well. */
  public List<String> problems() {
    return findings.stream().map(Finding::line).collect(Collectors.toCollection(ArrayList::new));
  }
}
