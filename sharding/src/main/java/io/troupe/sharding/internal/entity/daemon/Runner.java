package io.troupe.sharding.internal.entity.daemon;

import io.troupe.protocols.NodeId;

/**
 * One run of a node, as a shard notes it while a worker may run there.
 *
 * @param run the random id of the run
 * @param uid of the node's member in Pekko Cluster; 0 without Pekko Cluster
 */
record Runner(NodeId node, long run, long uid) {
  /** Reads what {@link #text} has written. */
  static Runner parse(String text) {
    String[] parts = text.split(" ", 3);
    return new Runner(new NodeId(parts[2]), Long.parseLong(parts[0]), Long.parseLong(parts[1]));
  }

  String text() {
    return run + " " + uid + " " + node.value();
  }
}
