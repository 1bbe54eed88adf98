package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.Item;
import io.troupe.protocols.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The groups, synods and registers of this node that take items from other nodes. */
final class Recipients {
  /**
   * In the order of their start, so that the ring group learns of a lost node before the shards.
   */
  private final Map<Addressee, Recipient> all = new LinkedHashMap<>();

  /** The same, for other threads than the gateway's. */
  private final Map<Addressee, Recipient> shared = new ConcurrentHashMap<>();

  private final PeerStates peers = new PeerStates();

  void register(Addressee addressee, Recipient recipient) {
    all.put(addressee, recipient);
    recipient.registered(peers);
    shared.put(addressee, recipient);
  }

  void remove(Addressee addressee) {
    all.remove(addressee);
    shared.remove(addressee);
  }

  /**
   * Delivers an item. Returns false if its addressee does not run here. Any thread may deliver to a
   * group or to the bulk calls.
   */
  boolean deliver(NodeId from, Item item) {
    Recipient recipient = shared.get(item.addressee());
    if (recipient != null) {
      recipient.receive(from, item);
    }
    return recipient != null;
  }

  /** Tells all that this node and another support each other. */
  void reachable(NodeId node) {
    peers.set(node, true);
    all.values().forEach(recipient -> recipient.reachable(node));
  }

  /** Forgets a guest that is gone. */
  void forget(NodeId node) {
    peers.forget(node);
  }

  /** Tells all that a node may have died. */
  void unreachable(NodeId node) {
    peers.set(node, false);
    all.values().forEach(recipient -> recipient.unreachable(node));
  }
}
