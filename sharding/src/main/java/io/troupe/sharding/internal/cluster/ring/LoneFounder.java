package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tells a sole founder how to go on when all nodes that have joined it are away. It cannot go on by
 * itself, as those nodes may still serve behind a cut link. {@link SecondNode} has the case of one
 * such node. Pure.
 */
final class LoneFounder {
  private LoneFounder() {}

  /**
   * Returns the line for health and the log.
   *
   * @param hasLeader whether the ring group has one, as after a recovery
   */
  static Optional<Finding> problem(
      NodeId self, RingState state, boolean hasLeader, Predicate<NodeId> isReachable) {
    List<NodeId> others =
        RingRecords.nodes(state.getMembersList()).stream().filter(it -> !it.equals(self)).toList();
    return !hasLeader
            && RingRecords.nodes(state.getFounding()).equals(List.of(self))
            && RingRecords.nodes(state.getMembersList()).contains(self)
            && others.size() > 1
            && others.stream().noneMatch(isReachable)
        ? Optional.of(
            FindingCode.FOUNDER_ALONE.of(
                others,
                "the nodes %s have joined the store of %s and are all away, so it has no majority"
                    .formatted(others, self),
                "start them with their data directories. To go back to one node, then run `troupe"
                    + " replicas 1 --yes`, and drain them. Only if they are stopped and their"
                    + " directories are gone, run `troupe recover`"))
        : Optional.empty();
  }
}
