package io.troupe.sharding.internal.cluster.ring;

import io.troupe.sharding.internal.proto.ring.RingState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each change of the number of replicas. Warns while the store has fewer nodes than a shard
 * should have replicas, once for each number.
 */
final class ReplicaCountLog {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaCountLog.class);

  private ReplicaCountLog() {}

  /**
   * @param before empty at the start of this node
   */
  static void changed(RingState before, RingState now) {
    int wanted = RingRecords.replicas(now);
    int nodes = now.getMembersCount();
    if (before.hasTable() && RingRecords.replicas(before) != wanted) {
      LOG.info(
          "The number of replicas changes from {} to {}", RingRecords.replicas(before), wanted);
    }
    if (!now.hasTable() || nodes == before.getMembersCount()) {
      return;
    }
    if (nodes < wanted) {
      LOG.warn(
          "troupe.sharding.replicas = {}, but the store has only {} of them: {}. {}. Start more"
              + " nodes, each with its own troupe.node-id and troupe.data-dir; shards gain replicas"
              + " as they join",
          wanted,
          nodes,
          RingRecords.nodes(now.getMembersList()),
          nodes < 3
              ? "All entities stop when any of these nodes stops"
              : "Shards survive the loss of fewer nodes than you asked for");
    } else if (before.hasTable() && before.getMembersCount() < wanted) {
      LOG.info(
          "The store has enough nodes for {} replicas now; the new replicas are catching up",
          wanted);
    }
  }
}
