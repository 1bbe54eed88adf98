package io.troupe.sharding.internal.entity;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.base.EntitySettings;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.pekko.LimitedEntityRef;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.entity.hosting.EntityType;
import io.troupe.sharding.internal.entity.hosting.HostSettings;
import io.troupe.sharding.internal.entity.once.AskKeys;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.entity.once.OnceType;
import io.troupe.sharding.internal.entity.routing.Asks;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.warmup.WarmUpEntity;
import io.troupe.sharding.internal.entity.warmup.WarmUpStore;
import io.troupe.sharding.internal.node.StoreNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the code of a leader once before a cold JVM gets shards, so that no caller waits while its
 * classes are loaded. A region of Troupe's own starts, recovers, asks and stops entities in a
 * {@link WarmUpStore}, one ask at a time. No code of the application runs.
 *
 * <p>Entities in the real shards would leave ids and events behind. A second ActorSystem would take
 * threads and memory, and log the founding of a store.
 */
final class WarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
  private static final String TYPE = "troupe-warm-up";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int ENTITIES = 40;

  /** In all, enough for the JVM's quick compiler to take the path of an event. */
  private static final int ASKS_OF_EACH = 6;

  private final ActorSystem<?> system;
  private final RegionTransport transport;
  private final WarmUpStore store;
  private final EntityTypeKey<ActorRef<Object>> key;
  private final boolean isPersistent;
  private final @Nullable AskKeys askKeys;
  private final Asks asks;
  private final ActorRef<Object> region;

  @SuppressWarnings("unchecked") // a class has no type arguments
  private WarmUp(
      ActorSystem<?> system, RegionTransport transport, KeySpace keys, boolean usesKeys) {
    this.system = system;
    this.transport = transport;
    this.store = new WarmUpStore(system, keys);
    this.key = EntityTypeKey.create((Class<ActorRef<Object>>) (Class<?>) ActorRef.class, TYPE);
    this.isPersistent = StoreContract.DURABLE_EFFECTS.fits(system.classicSystem());
    this.askKeys = usesKeys ? new AskKeys(system, store.run()) : null;
    this.asks = new Asks(TYPE, false, store.run(), store.shards());
    RegionActor.Setup setup =
        new RegionActor.Setup(
            TYPE,
            store.run(),
            store.shards(),
            StoreNode.get(system).ring(),
            transport,
            ENTITIES,
            TIMEOUT,
            /* interruptsAsks= */ true,
            /* dropsTimedOutAsks= */ true);
    this.region =
        system.systemActorOf(RegionActor.create(setup), TYPE, ShardingDispatcher.SELECTOR);
  }

  /**
   * Begins when the shards are placed. The result says whether all went well, and never fails. Call
   * it once.
   *
   * @param usesKeys whether the application has started a type with durable effects by then
   */
  static CompletionStage<Boolean> run(
      ActorSystem<?> system, RegionTransport transport, BooleanSupplier usesKeys) {
    return StoreNode.get(system)
        .shards()
        .placed()
        .thenComposeAsync(
            real -> new WarmUp(system, transport, real.keys(), usesKeys.getAsBoolean()).run(),
            system.dispatchers().lookup(ShardingDispatcher.IO))
        .handle((done, failure) -> {
          if (failure == null) {
            LOG.debug("The warm-up has ended");
          } else {
            LOG.info("The warm-up has ended early: {}", Stages.causeOf(failure).toString());
          }
          return failure == null;
        });
  }

  private CompletionStage<?> run() {
    CompletionStage<?> steps = CompletableFuture.completedStage(true).thenRun(this::startHosting);
    for (int number = 0; number < ENTITIES * ASKS_OF_EACH; number++) {
      String entityId = Integer.toString(number / ASKS_OF_EACH);
      boolean hasKey = number % 2 == 1;
      steps = steps.thenCompose(before -> ask(entityId, hasKey));
    }
    return steps
        .thenCompose(asked -> stopEntities())
        .thenRun(this::askOtherNodes)
        .whenComplete((done, failure) -> system.classicSystem().stop(Adapter.toClassic(region)));
  }

  private void startHosting() {
    EntitySettings settings = EntitySettings.read(system.settings().config());
    DeclaredEffects none =
        new DeclaredEffects(
            key,
            DeclaredEffects.Kind.EVENTS,
            (state, event, out) -> {},
            List.of(),
            (view, state) -> Map.of(),
            List.of(),
            Map.of(),
            /* hasOnlyViews= */ false);
    EntityType type =
        EntityType.typed(
            Entity.of(key, context -> behavior(context.getEntityId()))
                .withSettings(ClusterShardingSettings.create(system).withRememberEntities(false)),
            system,
            Optional.ofNullable(askKeys)
                .map(keys ->
                    new OnceType(
                        system,
                        none,
                        settings.keyRetention(),
                        (kind, request) -> Optional.empty(),
                        store.plugins(),
                        store.config().withFallback(system.settings().config()))));
    region.tell(
        new RegionActor.StartHosting(type, HostSettings.of(type, settings), Extractor.typed(TYPE)));
  }

  /** An application need not depend on {@code pekko-persistence-typed}. */
  private Behavior<ActorRef<Object>> behavior(String entityId) {
    return isPersistent
        ? WarmUpEntity.create(TYPE, entityId, store)
        : Behaviors.receive((_, replyTo) -> {
          replyTo.tell(entityId);
          return Behaviors.same();
        });
  }

  private CompletionStage<Object> ask(String entityId, boolean hasKey) {
    Optional<LimitedEntityRef.Keys> keys =
        Optional.ofNullable(askKeys)
            .filter(it -> hasKey)
            .map(it -> it.of(TYPE, entityId, Optional.empty()));
    LimitedEntityRef.Options options = new LimitedEntityRef.Options(Optional.empty(), false, keys);
    EntityRef<ActorRef<Object>> entity =
        new LimitedEntityRef<>(Adapter.toClassic(region), key, entityId, options, asks);
    return entity.<Object>ask(replyTo -> replyTo, TIMEOUT);
  }

  private CompletionStage<?> stopEntities() {
    return Stages.all(
        store.shards().placedNow().orElseThrow().all().stream()
            .map(shard -> shard.handOver().prepare(() -> true)));
  }

  /** Each node answers that it lacks the type. So batches have gone both ways, on connections. */
  private void askOtherNodes() {
    FindHost question = new FindHost(new Origin(TYPE, 0, store.run().self(), 0));
    StoreNode.get(system).ring().placement().orElseThrow().nodes().stream()
        .filter(node -> !node.equals(store.run().self()))
        .filter(ReplicaHost.get(system)::isReachable)
        .forEach(node -> transport.send(node, question));
  }
}
