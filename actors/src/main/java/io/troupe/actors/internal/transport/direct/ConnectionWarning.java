package io.troupe.actors.internal.transport.direct;

import io.troupe.protocols.NodeId;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns if a node that runs takes no direct connection. Not thread-safe. */
final class ConnectionWarning {
  private static final Logger LOG = LoggerFactory.getLogger(DirectConnection.class);

  /** The number of failed attempts that is logged. */
  static final int FAILURES_TO_WARN = 20;

  private final NodeId node;
  private final String address;
  private final Predicate<NodeId> isReachable;
  private int failures;

  ConnectionWarning(NodeId node, String address, Predicate<NodeId> isReachable) {
    this.node = node;
    this.address = address;
    this.isReachable = isReachable;
  }

  void connected() {
    failures = 0;
  }

  /**
   * Counts an attempt, and returns whether it was logged. A node that cannot be reached in any way
   * may be dead, which says nothing about its port.
   */
  boolean failed(String why) {
    boolean warns = isReachable.test(node) && ++failures == FAILURES_TO_WARN;
    if (warns) {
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
