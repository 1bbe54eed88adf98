package io.troupe.actors;

import io.troupe.protocols.NodeId;
import java.util.Optional;

/**
 * The leader of a group, as one node knows it.
 *
 * @param term the latest term that this node has heard of
 * @param leader the leader of that term; empty while there is none, or this node has not heard of
 *     it
 */
public record Leadership(long term, Optional<NodeId> leader) {
  /** Returns whether {@code node} leads. */
  public boolean isOf(NodeId node) {
    return leader.isPresent() && leader.get().equals(node);
  }
}
