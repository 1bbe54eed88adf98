package io.troupe.actors.spi;

/** The state of the connections between this node and another. Later releases may add values. */
public enum Contact {
  /** The two nodes hear each other. */
  REACHABLE,

  /**
   * The two nodes hear each other, but Artery has carried nothing between them for ten seconds. The
   * store serves; Pekko Cluster and messages to ordinary actors do not work between the two nodes.
   */
  WITHOUT_ARTERY,

  /**
   * The other node is not heard, and its machine refuses connections to its port. So its process
   * has ended, unless a firewall rejects the connections.
   */
  REFUSING,

  /** The other node is not heard, or does not hear this node, or was never met. It may run. */
  SILENT
}
