package io.troupe.protocols.ring;

import io.troupe.protocols.NodeId;

/**
 * A node with its weight and rack. Methods take this type so that they accept a {@link RingMember}
 * under its former name, too.
 */
@SuppressWarnings("deprecation") // It exists to permit the deprecated type.
public sealed interface WeightedNode permits RingMember, Member {
  NodeId node();

  int weight();

  Rack rack();
}
