package io.troupe.actors.internal.transport;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The state of each peer, as the recipients were last told it. Thread-safe. */
public final class PeerStates {
  private final Map<NodeId, Boolean> isReachable = new ConcurrentHashMap<>();

  /** Called by the gateway, before it tells the recipients. */
  public void set(NodeId node, boolean isNowReachable) {
    isReachable.put(node, isNowReachable);
  }

  void forget(NodeId node) {
    isReachable.remove(node);
  }

  public boolean isReachable(NodeId node) {
    return isReachable.getOrDefault(node, false);
  }

  /** Returns whether a node may have died. One that was never heard of is not suspected. */
  public boolean isSuspected(NodeId node) {
    return !isReachable.getOrDefault(node, true);
  }

  public List<NodeId> reachable() {
    return isReachable.keySet().stream().filter(this::isReachable).toList();
  }
}
