package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

  ReplicatedSharding sharding() {
    return ReplicatedSharding.get(system());
  }

  ShardingAdmin admin() {
    return ShardingAdmin.get(system());
  }

  List<String> problems() {
    return admin().health().map(Health::problems).orElse(List.of());
  }

  Optional<Shards> shards() {
    return StoreNode.get(system()).shards().placedNow();
  }

  Optional<Placement> placement() {
    return StoreNode.get(system()).ring().placement();
  }

  /** Returns whether the shard of a persistence id is known to have no replica here. */
  boolean lacksReplicaOf(String persistenceId) {
    return shards().filter(shards -> !shards.of(persistenceId).isHere()).isPresent();
  }
}
