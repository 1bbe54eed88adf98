package io.troupe.sharding.internal.backup.restore;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The replicas of the shards, each of which is loaded by itself. Each result comes or fails within
 * a bounded time.
 */
public interface Replicas {
  /** Returns the nodes that hold a shard, and, if the shard is moving, those that will hold it. */
  List<List<NodeId>> memberships(int shard);

  /** Completes when no shard is moving and each has a reachable majority, or after a while. */
  CompletionStage<?> awaitReplicas();

  /**
   * Has a replica take a step, and returns a status that is not pending. The message of a failure
   * continues the name of the node.
   */
  CompletionStage<ReplicaStatus> load(NodeId node, int shard, ReplicaLoad step);
}
