package io.troupe.actors.internal.group.client;

import io.troupe.actors.internal.transport.PeerStates;
import io.troupe.actors.internal.transport.Recipient;
import io.troupe.actors.internal.wire.Item;
import io.troupe.protocols.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes items on to a {@link GuestActor}, and shows it which nodes can be reached. A node calls
 * nearly all shards of a large store, so the actor is woken only by the loss of a node that it has
 * considered asking. Thread-safe.
 */
final class GuestRecipient implements Recipient {
  private final GroupRecipient actor;
  private final Set<NodeId> watched = ConcurrentHashMap.newKeySet(1);
  private volatile PeerStates peers = new PeerStates();

  /**
   * @param first the node that the actor asks first
   */
  GuestRecipient(GroupRecipient actor, NodeId first) {
    this.actor = actor;
    watched.add(first);
  }

  /** Returns whether a node may have died. If not, the actor will be told when it may have. */
  boolean watchIsDown(NodeId node) {
    watched.add(node);
    return peers.isSuspected(node);
  }

  PeerStates peers() {
    return peers;
  }

  @Override
  public void registered(PeerStates states) {
    peers = states;
  }

  @Override
  public void receive(NodeId from, Item item) {
    actor.receive(from, item);
  }

  @Override
  public void unreachable(NodeId node) {
    if (watched.contains(node)) {
      actor.unreachable(node);
    }
  }
}
