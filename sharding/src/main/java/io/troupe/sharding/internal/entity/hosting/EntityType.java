package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.base.pekko.ClassicSettings;
import io.troupe.sharding.internal.base.pekko.RecoveryTrace;
import io.troupe.sharding.internal.base.pekko.StopSignal;
import io.troupe.sharding.internal.entity.once.OnceHost;
import io.troupe.sharding.internal.entity.once.OnceType;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.scaladsl.adapter.PropsAdapter;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding.ShardCommand;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.jspecify.annotations.Nullable;

/**
 * A type of entity, typed or classic, as a host needs it.
 *
 * @param stopMessage asks an entity to stop, unless it names another when it passivates
 * @param once present if the type is started with durable effects
 */
public record EntityType(
    String name,
    Factory factory,
    Object stopMessage,
    ClusterShardingSettings settings,
    Optional<OnceType> once) {

  /** Makes the {@link Props} of an entity. Called on the host's thread. */
  @FunctionalInterface
  public interface Factory {
    Props props(String entityId, ActorRef<ShardCommand> host, @Nullable OnceHost once);
  }

  /** Returns the type of an entity of the typed API. */
  public static <M> EntityType typed(
      Entity<M, ?> entity, ActorSystem<?> system, Optional<OnceType> once) {
    if (once.isPresent()
        && !PropsAdapter.apply(Behaviors::empty, entity.entityProps())
            .mailbox()
            .equals(
                PropsAdapter.apply(Behaviors::empty, org.apache.pekko.actor.typed.Props.empty())
                    .mailbox())) {
      once.get().noteUnseenEnvelopes();
    }
    return new EntityType(
        entity.typeKey().name(),
        (entityId, host, keys) ->
            PropsAdapter.apply(() -> behavior(entity, entityId, host, keys), entity.entityProps()),
        entity.stopMessage().map(Object.class::cast).orElse(StopSignal.MESSAGE),
        ClassicSettings.of(
            entity
                .settings()
                .orElseGet(() ->
                    org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings.create(
                        system))),
        once);
  }

  private static <M> Behavior<M> behavior(
      Entity<M, ?> entity, String entityId, ActorRef<ShardCommand> host, @Nullable OnceHost once) {
    EntityContext<M> context = new EntityContext<>(entity.typeKey(), entityId, host);
    Behavior<M> own = Behaviors.setup(actor -> entity.createBehavior().apply(context));
    Behavior<M> behavior = RecoveryTrace.keptBy(once == null ? own : once.wrap(entityId, own));
    return entity.stopMessage().isPresent() ? behavior : StopSignal.obeyedBy(behavior);
  }

  /** Returns the type of an entity of the classic API. */
  public static EntityType classic(
      String name,
      Function<String, Props> props,
      Object stopMessage,
      ClusterShardingSettings settings) {
    return new EntityType(
        name,
        (entityId, host, once) -> props.apply(entityId),
        stopMessage,
        settings,
        Optional.empty());
  }

  /** Returns the text that names an entity among those of all types, and decides its shard. */
  public String keyOf(String entityId) {
    return name + "|" + entityId;
  }
}
