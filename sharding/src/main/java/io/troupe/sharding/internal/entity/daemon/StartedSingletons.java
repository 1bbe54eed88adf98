package io.troupe.sharding.internal.entity.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * The singletons of a node. Each is the only worker of its entity type, and does not wait for its
 * predecessor. Thread-safe.
 */
public final class StartedSingletons implements Extension {
  private static final String ENTITY_ID = "0";
  private static final int MAX_EARLY_MESSAGES = 100_000;
  private static final ExtensionId<StartedSingletons> ID =
      new ExtensionId<>() {
        @Override
        public StartedSingletons createExtension(ActorSystem<?> system) {
          return new StartedSingletons(system);
        }
      };

  private final ActorSystem<?> system;
  private final Map<String, ActorRef<?>> proxies = new HashMap<>();

  private StartedSingletons(ActorSystem<?> system) {
    this.system = system;
  }

  public static StartedSingletons get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Starts a singleton unless one has its name, and returns the actor that forwards to it. */
  public synchronized <M> ActorRef<M> init(SingletonActor<M> singleton) {
    String name = singleton.name();
    if (name.isBlank() || name.contains("|")) {
      throw Names.refused("name of a singleton", name, "is blank or has a |: use another name");
    }
    return proxies.computeIfAbsent(name, absent -> start(singleton)).unsafeUpcast();
  }

  private <M> ActorRef<M> start(SingletonActor<M> singleton) {
    ClusterSingletonSettings settings =
        OptionConverters.toJava(singleton.settings())
            .orElseGet(() -> ClusterSingletonSettings.create(system));
    CompletableFuture<Boolean> cleared = new CompletableFuture<>();
    Entity<M, ShardingEnvelope<M>> entity = entity(singleton, settings, cleared);
    Regions regions = Regions.get(system);
    ActorRef<ShardingEnvelope<M>> region = regions.init(entity, Optional.empty());
    regions.counterparts().startsSingleton(singleton.name(), cleared);
    regions.differences().checkSingleton(settings);
    StoreNode store = StoreNode.get(system);
    String name = URLEncoder.encode(singleton.name(), UTF_8);
    SystemActors.start(
        system,
        KeepAliveActor.create(
            new KeepAliveActor.Setup(
                entity.typeKey().name(),
                1,
                DurationConverters.toJava(
                    ShardedDaemonProcessSettings.create(system).keepAliveInterval()),
                Adapter.toClassic(region),
                store.run(),
                store.shards())),
        "troupe-singleton-" + name,
        ShardingDispatcher.SELECTOR);
    return SystemActors.startStateless(
        system,
        Behaviors.<M>receive((_, message) -> {
          region.tell(new ShardingEnvelope<>(ENTITY_ID, message));
          return Behaviors.same();
        }),
        "troupe-to-singleton-" + name,
        ShardingDispatcher.SELECTOR);
  }

  @SuppressWarnings("unchecked") // Pekko's API does not name the class of the messages
  private <M> Entity<M, ShardingEnvelope<M>> entity(
      SingletonActor<M> singleton,
      ClusterSingletonSettings settings,
      CompletableFuture<?> cleared) {
    Optional<M> stopMessage = OptionConverters.toJava(singleton.stopMessage());
    Behavior<M> behavior =
        stopMessage
            .map(stop -> StopMessageInterceptor.around(singleton.behavior(), stop, () -> {}))
            .orElse(singleton.behavior());
    Entity<M, ShardingEnvelope<M>> entity =
        Entity.of(
                EntityTypeKey.create(
                    (Class<M>) Object.class, "troupe-singleton-" + singleton.name()),
                context ->
                    cleared.isDone()
                        ? behavior
                        : DeferredStart.after(cleared, behavior, stopMessage, MAX_EARLY_MESSAGES))
            .withEntityProps(singleton.props())
            .withSettings(
                ClusterShardingSettings.create(system)
                    .withRememberEntities(false)
                    .withNoPassivationStrategy());
    entity = stopMessage.map(entity::withStopMessage).orElse(entity);
    return OptionConverters.toJava(settings.role()).map(entity::withRole).orElse(entity);
  }
}
