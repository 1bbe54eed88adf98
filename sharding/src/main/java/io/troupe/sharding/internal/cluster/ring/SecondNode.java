package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The only other member beside a sole founder, in a store that lacks nodes for its replicas. Such a
 * store serves only while both nodes run. So this member may give its shards back when it stops,
 * although any other member stays one if its shards would lose a replica. Pure.
 */
final class SecondNode {
  private SecondNode() {}

  /** Returns the node; empty if the store has another shape. */
  static Optional<NodeId> of(RingState state) {
    List<NodeId> founders = RingRecords.nodes(state.getFounding());
    List<NodeId> members = RingRecords.nodes(state.getMembersList());
    return founders.size() == 1
            && members.size() == 2
            && members.containsAll(founders)
            && RingRecords.replicas(state) > members.size()
        ? members.stream().filter(node -> !founders.contains(node)).findAny()
        : Optional.empty();
  }

  /** Returns the line for health if the node is away. */
  static Optional<Finding> problem(RingState state, Predicate<NodeId> isReachable) {
    return of(state)
        .filter(isReachable.negate())
        .map(node ->
            FindingCode.FOUNDER_ALONE.of(
                List.of(node),
                "a store of two nodes serves only while both run, and node %s is away"
                    .formatted(node),
                "to go back to one node, start "
                    + node
                    + " with its data directory, and stop it with SIGTERM or Ctrl-C while this"
                    + " node runs. If that directory is gone, run `troupe recover`"));
  }
}
