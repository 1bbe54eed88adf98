package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.spi.Connections;
import io.troupe.protocols.NodeId;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns if a node that runs takes no direct connection. Any thread may read it. */
final class ConnectionWarning {
  private static final Logger LOG = LoggerFactory.getLogger(DirectConnection.class);

  /** Attempts must have failed for so long. */
  static final int MILLIS_TO_WARN = 10_000;

  private final NodeId node;
  private final String address;
  private final Predicate<NodeId> isReachable;
  private long failedMillis;
  private volatile @Nullable String warned;

  ConnectionWarning(NodeId node, String address, Predicate<NodeId> isReachable) {
    this.node = node;
    this.address = address;
    this.isReachable = isReachable;
  }

  void connected() {
    failedMillis = 0;
    warned = null;
  }

  /** Returns the fault that was logged, while it lasts and the node is reachable. */
  Optional<Connections.BlockedPort> blockedPort() {
    return Optional.ofNullable(warned)
        .filter(why -> isReachable.test(node))
        .map(why -> new Connections.BlockedPort(node, address, why));
  }

  /**
   * Counts an attempt, and returns whether it was logged. A node that cannot be reached in any way
   * may be dead, which says nothing about its port.
   */
  boolean failed(String why, long millis) {
    failedMillis = isReachable.test(node) ? failedMillis + millis : 0;
    boolean warns = warned == null && failedMillis >= MILLIS_TO_WARN;
    if (warns) {
      warned = why;
      LOG.warn(
          "no direct connection to node {} at {}: {}. The node answers through Artery, which is"
              + " slower. Open that port, or choose another with troupe.gateway.direct.port",
          node,
          address,
          why);
    }
    return warns;
  }
}
