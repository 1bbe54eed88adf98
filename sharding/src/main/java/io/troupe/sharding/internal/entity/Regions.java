package io.troupe.sharding.internal.entity;

import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.entity.hosting.EntityType;
import io.troupe.sharding.internal.entity.hosting.Hosts;
import io.troupe.sharding.internal.entity.routing.Asks;
import io.troupe.sharding.internal.node.StoreNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.internal.EntityRefImpl;
import org.apache.pekko.cluster.sharding.typed.internal.EntityTypeKeyImpl;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import scala.Option;

/** The types of entities that were started on a node. Thread-safe. */
public final class Regions {
  private final ActorSystem<?> system;
  private final StoreNode store;
  private final EntitySettings settings;
  private final RegionTransport doors;
  private final ActorRef<ClusterShardingQuery> state;
  private final Map<String, Region> regions = new ConcurrentHashMap<>();

  private record Region(ActorRef<Object> actor, Asks asks) {}

  public Regions(ActorSystem<?> system) {
    this.system = system;
    this.settings = EntitySettings.read(system.settings().config());
    this.store = StoreNode.get(system);
    this.doors = new RegionTransport(system);
    this.state =
        system.systemActorOf(
            ShardStateActor.create(system, store),
            "troupe-shard-state",
            ShardingDispatcher.SELECTOR);
  }

  static String actorName(String type) {
    return "troupe-region-" + URLEncoder.encode(type, StandardCharsets.UTF_8);
  }

  /** Returns who answers queries about which entities are in memory. */
  public ActorRef<ClusterShardingQuery> state() {
    return state;
  }

  /** Starts a type of entity, or returns its region if it was started before. */
  public <M, E> ActorRef<E> init(Entity<M, E> entity) {
    return regions
        .computeIfAbsent(entity.typeKey().name(), type -> start(entity, type))
        .actor()
        .unsafeUpcast();
  }

  private <M, E> Region start(Entity<M, E> entity, String type) {
    ActorRef<Object> region =
        system.systemActorOf(
            RegionActor.create(
                new RegionActor.Setup<>(
                    entity, EntityType.typed(entity, system), store, doors, settings)),
            actorName(type),
            ShardingDispatcher.SELECTOR);
    doors.add(type, region);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseClusterShardingShutdownRegion(),
            actorName(type),
            () -> {
              CompletableFuture<Done> done = new CompletableFuture<>();
              CompletableFuture<Done> flushed = new CompletableFuture<>();
              region.tell(new RegionActor.Flush(flushed));
              flushed.minimalCompletionStage().thenRun(() -> region.tell(new Hosts.StopAll(done)));
              return done;
            });
    return new Region(
        region, new Asks(type, settings.refusesHopelessAsks(), store.clock(), store.activity()));
  }

  /**
   * Returns a reference to an entity. It stands on Pekko's own, which wraps messages in Pekko's
   * envelope and gives them to a region: here, to one of Troupe's.
   *
   * @throws IllegalStateException if the type was not started on this node
   */
  public <M> EntityRef<M> entityRefFor(EntityTypeKey<M> type, String entityId) {
    Region region =
        Optional.ofNullable(regions.get(type.name()))
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "entities of type "
                            + type.name()
                            + " are not started on this node: call init first"));
    return new LimitedEntityRef<>(
        new EntityRefImpl<>(
            Adapter.toClassic(region.actor()),
            entityId,
            (EntityTypeKeyImpl<M>) type,
            Option.empty()),
        region.asks());
  }
}
