package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.Optional;

/** A report of the ring's coordinator to the node's bootstrap. */
public sealed interface RingEvent {
  /**
   * The ring group as this node knows it now.
   *
   * @param isCurrent whether the ring group has answered since this node started
   */
  record Status(RingState state, boolean isCurrent, Optional<NodeId> leader) implements RingEvent {}

  /** A peer has said which store it has. */
  record StoreOfPeer(NodeId peer, KnownStore store) implements RingEvent {}

  /** A ring group has answered for another store than the one that this node knows. */
  record OtherStore(RingState state) implements RingEvent {}

  /** A second has passed. */
  record Tick() implements RingEvent {}
}
