package io.troupe.sharding.internal.entity.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.EntitySettings;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.RepeatedFailures;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.node.StoreNode;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.OptionConverters;

/** The workers of one daemon process: entities whose ids are their numbers, and never passivate. */
public record DaemonProcess<T>(
    Class<T> messageClass,
    String name,
    int workers,
    IntFunction<Behavior<T>> behavior,
    ShardedDaemonProcessSettings settings,
    Optional<T> stopMessage,
    Optional<ShardAllocationStrategy> strategy) {

  private static final int CRASHES_FOR_FINDING = 3;

  /** Returns the entity type of a process, which is the same as in Pekko. */
  public static String typeOf(String name) {
    return "sharded-daemon-process-" + name;
  }

  /** Starts the entity type, and the actor that keeps the workers of this node running. */
  public void start(ActorSystem<?> system) {
    start(system, EntitySettings.read(system.settings().config()).quickTakeover().contains(name));
  }

  /** Starts workers that do not wait for their predecessors, whatever the configuration says. */
  public void startWithQuickTakeover(ActorSystem<?> system) {
    start(system, true);
  }

  private void start(ActorSystem<?> system, boolean isQuick) {
    Turns turns = new Turns(system, name);
    Entity<T, ShardingEnvelope<T>> entity = entity(system, turns, isQuick);
    ActorRef region = Adapter.toClassic(Regions.get(system).init(entity, Optional.empty()));
    Regions.get(system).differences().checkDaemonProcess(name);
    SystemActors.start(
        system,
        KeepAliveActor.create(
            new KeepAliveActor.Setup(
                entity.typeKey().name(),
                workers,
                DurationConverters.toJava(settings.keepAliveInterval()),
                region,
                StoreNode.get(system).run(),
                StoreNode.get(system).shards())),
        "troupe-daemon-" + URLEncoder.encode(name, UTF_8),
        ShardingDispatcher.SELECTOR);
    turns.register(system);
  }

  private Entity<T, ShardingEnvelope<T>> entity(
      ActorSystem<?> system, Turns turns, boolean isQuick) {
    EntitySettings entities = EntitySettings.read(system.settings().config());
    String type = typeOf(name);
    StoreNode store = StoreNode.get(system);
    RepeatedFailures crashes = new RepeatedFailures(CRASHES_FOR_FINDING, store.run().clock());
    store.health().problems().add("the workers of " + name, crashes::problems);
    Entity<T, ShardingEnvelope<T>> entity =
        Entity.of(
                EntityTypeKey.create(messageClass, type),
                context -> {
                  String id = context.getEntityId();
                  return isQuick
                      ? worker(id, () -> {}, crashes)
                      : WaitingWorker.create(
                          new WaitingWorker.Setup<>(
                              () -> turns.take(type + "|" + id),
                              onForced -> worker(id, onForced, crashes),
                              stopMessage,
                              entities.stopTimeout()));
                })
            .withSettings(sharding(system).withRememberEntities(false).withNoPassivationStrategy());
    entity = stopMessage.map(entity::withStopMessage).orElse(entity);
    entity = strategy.map(entity::withAllocationStrategy).orElse(entity);
    return OptionConverters.toJava(settings.role()).map(entity::withRole).orElse(entity);
  }

  private Behavior<T> worker(String id, Runnable onForced, RepeatedFailures crashes) {
    return CrashInterceptor.around(
        () -> worker(id, onForced),
        failure ->
            crashes.add(
                id,
                FindingCode.WORKERS_FAIL.of(
                    "workers of the daemon process %s crash again and again, with %s"
                        .formatted(name, failure.getClass().getSimpleName()),
                    "this node's log has the failure")));
  }

  private Behavior<T> worker(String id, Runnable onForced) {
    Behavior<T> worker = behavior.apply(Integer.parseInt(id));
    return stopMessage
        .map(stop -> StopMessageInterceptor.around(worker, stop, onForced))
        .orElse(worker);
  }

  private ClusterShardingSettings sharding(ActorSystem<?> system) {
    return OptionConverters.toJava(settings.shardingSettings())
        .orElseGet(() ->
            ClusterShardingSettings.fromConfig(
                system
                    .settings()
                    .config()
                    .getConfig("pekko.cluster.sharded-daemon-process.sharding")));
  }
}
