package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.Item;
import io.troupe.protocols.NodeId;

/** Takes what other nodes send to one addressee. Called by the gateway: it returns at once. */
public interface Recipient {
  /** An item has arrived. */
  void receive(NodeId from, Item item);

  /** The gateway has registered this recipient. It keeps {@code peers} up to date. */
  default void registered(PeerStates peers) {
    peers.reachable().forEach(this::reachable);
  }

  /** This node and {@code node} support each other, until {@link #unreachable} is called. */
  default void reachable(NodeId node) {}

  /** The process of {@code node} may have ended. This is a hint, which may be wrong. */
  default void unreachable(NodeId node) {}
}
