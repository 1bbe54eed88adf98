package io.troupe.sharding.internal.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import java.util.List;

/**
 * Says whether a node whose state is damaged may begin with an empty one. The ring group puts such
 * nodes in order, so that the nodes of a shard never all do that at once, even if they all take the
 * same fault for damage.
 */
public enum RefillTurn {
  /** The ring group has not heard of the damage yet. */
  NOT_DECIDED,

  /** Each of the node's shards is on another node that has its state, or comes later. */
  NOW,

  /** All other nodes of one of its shards came earlier. */
  AFTER_OTHERS;

  /** Returns the turn of a node. */
  public static RefillTurn of(NodeId node, Placement placement) {
    int place = placement.refilled().indexOf(node);
    if (place < 0 || !placement.isCurrent()) {
      return NOT_DECIDED;
    }
    List<NodeId> upToThis = placement.refilled().subList(0, place + 1);
    boolean isLast =
        placement.table().replicas().stream()
            .anyMatch(nodes -> nodes.contains(node) && upToThis.containsAll(nodes));
    return isLast ? AFTER_OTHERS : NOW;
  }
}
