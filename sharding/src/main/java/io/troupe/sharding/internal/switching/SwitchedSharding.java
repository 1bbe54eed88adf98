package io.troupe.sharding.internal.switching;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.base.pekko.ClassicSettings;
import io.troupe.sharding.internal.node.plugins.LeftBehind;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding$;

/** The typed sharding of a switched node. Passes each call to Troupe or to Pekko, by its type. */
final class SwitchedSharding extends ClusterSharding {
  /** Pekko's own extension, whose id is taken. */
  private static final ExtensionId<Extension> ORIGINAL =
      new ExtensionId<>() {
        @Override
        public Extension createExtension(ActorSystem<?> system) {
          return ClusterSharding$.MODULE$.createExtension(system);
        }
      };

  private final ActorSystem<?> system;
  private final SwitchedTypes types;

  SwitchedSharding(ActorSystem<?> system, SwitchedTypes types) {
    this.system = system;
    this.types = types;
  }

  @Override
  public <M, E> ActorRef<E> init(Entity<M, E> entity) {
    types.starts(entity.typeKey().name());
    LeftBehind.note(
        system,
        entity.typeKey().name(),
        ClassicSettings.of(
            entity.settings().orElseGet(() -> ClusterShardingSettings.create(system))));
    return sideOf(entity.typeKey()).init(entity);
  }

  @Override
  public <M> EntityRef<M> entityRefFor(EntityTypeKey<M> type, String entityId) {
    return sideOf(type).entityRefFor(type, entityId);
  }

  @Override
  public <M> EntityRef<M> entityRefFor(EntityTypeKey<M> type, String entityId, String dataCenter) {
    return sideOf(type).entityRefFor(type, entityId, dataCenter);
  }

  /** Pekko's actor finds the regions of both sides. */
  @Override
  public ActorRef<ClusterShardingQuery> shardState() {
    return side(types.isAnyOnPekko()).shardState();
  }

  @Override
  public ShardAllocationStrategy defaultShardAllocationStrategy(ClusterShardingSettings settings) {
    return side(types.isAnyOnPekko()).defaultShardAllocationStrategy(settings);
  }

  private ClusterSharding sideOf(EntityTypeKey<?> type) {
    return side(types.isOnPekko(type.name()));
  }

  private ClusterSharding side(boolean isPekko) {
    return isPekko ? (ClusterSharding) ORIGINAL.apply(system) : ReplicatedSharding.get(system);
  }
}
