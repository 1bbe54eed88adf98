package io.troupe.actors.internal.wire;

import io.troupe.protocols.NodeId;

/**
 * A run of a node that has run beside another node with its id, and must give way.
 *
 * @param holderAddress of the node that holds the id
 */
public record DuplicateRun(NodeId node, long incarnation, String holderAddress) {
  /** Returns whether this is the run of a node with an incarnation. */
  public boolean is(NodeId other, long otherIncarnation) {
    return node.equals(other) && incarnation == otherIncarnation;
  }
}
