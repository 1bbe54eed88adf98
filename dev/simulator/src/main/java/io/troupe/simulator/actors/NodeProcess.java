package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorSystem;

/** One life of a node, as the clients of the store on it see it. */
record NodeProcess(NodeId node, ActorNode.Life<?> life) {
  /** Returns the process of a node that runs. */
  static NodeProcess of(ActorNode<?> node) {
    return new NodeProcess(node.id(), Objects.requireNonNull(node.life()));
  }

  ActorSystem<?> system() {
    return life.system();
  }

  /** Returns whether it has crashed: what its actors still do counts for nothing. */
  boolean isOver() {
    return life.isOver();
  }

  /** Returns whether the shard of a persistence id is known to have no replica here. */
  boolean lacksReplicaOf(String persistenceId) {
    return StoreNode.get(system())
        .shards()
        .placedNow()
        .filter(shards -> !shards.of(persistenceId).isHere())
        .isPresent();
  }
}
