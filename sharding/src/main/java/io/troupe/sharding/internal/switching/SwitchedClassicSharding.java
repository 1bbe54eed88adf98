package io.troupe.sharding.internal.switching;

import io.troupe.sharding.ClassicReplicatedSharding;
import io.troupe.sharding.internal.node.plugins.LeftBehind;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.ShardRegion.MessageExtractor;
import scala.Function1;
import scala.Option;
import scala.PartialFunction;
import scala.Tuple2;

/**
 * The classic sharding of a switched node. Its superclass runs the types that stay with Pekko, and
 * lists the regions of both sides. Pekko's shorter forms of each method call these.
 */
final class SwitchedClassicSharding extends ClusterSharding {
  private final ExtendedActorSystem system;
  private final SwitchedTypes types;

  SwitchedClassicSharding(ExtendedActorSystem system, SwitchedTypes types) {
    super(system);
    this.system = system;
    this.types = types;
  }

  @Override
  public ActorRef start(
      String type,
      Props entity,
      ClusterShardingSettings settings,
      MessageExtractor extractor,
      ShardAllocationStrategy strategy,
      Object stopMessage) {
    types.starts(type);
    LeftBehind.note(Adapter.toTyped(system), type, settings);
    return types.isOnPekko(type)
        ? super.start(type, entity, settings, extractor, strategy, stopMessage)
        : troupe().start(type, entity, settings, extractor, strategy, stopMessage);
  }

  @Override
  public ActorRef start(
      String type,
      Props entity,
      ClusterShardingSettings settings,
      PartialFunction<Object, Tuple2<String, Object>> entityId,
      Function1<Object, String> shardId,
      ShardAllocationStrategy strategy,
      Object stopMessage) {
    types.starts(type);
    LeftBehind.note(Adapter.toTyped(system), type, settings);
    return types.isOnPekko(type)
        ? super.start(type, entity, settings, entityId, shardId, strategy, stopMessage)
        : troupe().start(type, entity, settings, entityId, shardId, strategy, stopMessage);
  }

  @Override
  public ActorRef startProxy(
      String type,
      Option<String> role,
      Option<String> dataCenter,
      PartialFunction<Object, Tuple2<String, Object>> entityId,
      Function1<Object, String> shardId) {
    types.starts(type);
    return types.isOnPekko(type)
        ? super.startProxy(type, role, dataCenter, entityId, shardId)
        : troupe().startProxy(type, role, dataCenter, entityId, shardId);
  }

  @Override
  public ActorRef shardRegionProxy(String type, String dataCenter) {
    return types.isOnPekko(type)
        ? super.shardRegionProxy(type, dataCenter)
        : troupe().shardRegionProxy(type, dataCenter);
  }

  @Override
  public ShardAllocationStrategy defaultShardAllocationStrategy(ClusterShardingSettings settings) {
    return types.isAnyOnPekko()
        ? super.defaultShardAllocationStrategy(settings)
        : troupe().defaultShardAllocationStrategy(settings);
  }

  private ClusterSharding troupe() {
    return ClassicReplicatedSharding.get(system);
  }
}
