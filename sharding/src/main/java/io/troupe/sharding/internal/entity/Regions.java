package io.troupe.sharding.internal.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.internal.base.EntitySettings;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.Serializers;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.base.pekko.LimitedEntityRef;
import io.troupe.sharding.internal.base.pekko.ObservedRegion;
import io.troupe.sharding.internal.base.pekko.PekkoRegions;
import io.troupe.sharding.internal.cluster.health.LeaderQuota;
import io.troupe.sharding.internal.entity.delivery.NodeCalls;
import io.troupe.sharding.internal.entity.delivery.ServedCall;
import io.troupe.sharding.internal.entity.delivery.ShardDeliveries;
import io.troupe.sharding.internal.entity.hosting.EntityType;
import io.troupe.sharding.internal.entity.hosting.HostSettings;
import io.troupe.sharding.internal.entity.hosting.Hosts;
import io.troupe.sharding.internal.entity.once.AskKeys;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.entity.once.GivenKey;
import io.troupe.sharding.internal.entity.once.LostEnvelopes;
import io.troupe.sharding.internal.entity.once.OnceType;
import io.troupe.sharding.internal.entity.routing.Asks;
import io.troupe.sharding.internal.entity.views.NodeViews;
import io.troupe.sharding.internal.node.RingView;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.rows.Delivery;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.ExtensionSetup;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.Patterns;
import scala.jdk.javaapi.OptionConverters;

/** Starts and finds the regions of a node, for the typed and the classic API. Thread-safe. */
public final class Regions implements Extension {
  /** Half of the phase of the coordinated shutdown in which regions stop. */
  private static final Duration PASS_TIMEOUT = Duration.ofSeconds(5);

  private record Region(ActorRef actor, Asks asks) {}

  private final ActorSystem<?> system;
  private final NodeRun run;
  private final ShardAccess access;
  private final RingView ring;
  private final EntitySettings settings;
  private final RegionTransport transport;
  private final Differences differences;
  private final PekkoCounterparts counterparts;
  private final AskKeys askKeys;
  private final NodeViews views;
  private final NodeCalls calls;
  private final org.apache.pekko.actor.typed.ActorRef<ClusterShardingQuery> state;

  /** A type has one {@link RegionActor} on a node, however it was started. */
  private final Map<String, Region> regions = new ConcurrentHashMap<>();

  /** The references that the application has got for types that may run here, and for others. */
  private final Map<String, ActorRef> started = new ConcurrentHashMap<>();

  private final Map<String, ActorRef> proxies = new ConcurrentHashMap<>();
  private final Map<String, EntityTypeKey<?>> typeKeys = new HashMap<>();

  /** Makes the behavior of an entity id, for each typed type. */
  private final Map<String, Function<String, Behavior<?>>> behaviors = new ConcurrentHashMap<>();

  private final Map<String, DeclaredEffects> declared = new ConcurrentHashMap<>();

  /** The typed types, by whether they were started with {@link DurableEffects}. */
  private final Set<String> withEffects = ConcurrentHashMap.newKeySet();

  private final Set<String> withoutEffects = ConcurrentHashMap.newKeySet();

  /** The classic regions in {@link #started} and {@link #proxies} that have stopped. */
  private final Set<ActorRef> stopped = ConcurrentHashMap.newKeySet();

  private int restarts;
  private boolean hasHosted;

  /** The types in {@link #started}, until the end of this node has stopped their entities. */
  private final Set<String> running = ConcurrentHashMap.newKeySet();

  private Regions(ActorSystem<?> system) {
    this.system = system;
    this.settings = EntitySettings.read(system.settings().config());
    StoreNode store = StoreNode.get(system);
    this.run = store.run();
    this.access = store.shards();
    this.ring = store.ring();
    this.askKeys = new AskKeys(system, run);
    this.views = new NodeViews(system, access);
    this.calls = new NodeCalls(system, run, access, settings.leases());
    store.health().problems().add("the views", views::problems);
    store
        .health()
        .problems()
        .add(
            "the passivations",
            () -> store.run().measurements().overdueStops().problems(store.run().self()));
    store.health().watchEntityTypes(running);
    this.transport = new RegionTransport(system, run.self(), run.measurements());
    this.differences = new Differences(system, store.mayHoldShards());
    this.counterparts = new PekkoCounterparts((ExtendedActorSystem) system.classicSystem());
    this.state =
        SystemActors.startStateless(
            system,
            RegionQueries.typed(type -> Optional.ofNullable(regions.get(type)).map(Region::actor)),
            "troupe-shard-state",
            ShardingDispatcher.SELECTOR);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseClusterShutdown(),
            "troupe-classic-regions",
            this::stopClassicRegions);
  }

  /** Applications watch them, and the ActorSystem may outlive its membership. */
  private CompletionStage<Done> stopClassicRegions() {
    Stream.concat(started.entrySet().stream(), proxies.entrySet().stream())
        .filter(region -> !region.getValue().path().name().equals(actorName(region.getKey())))
        .forEach(region -> region.getValue().tell(PoisonPill.getInstance(), ActorRef.noSender()));
    return CompletableFuture.completedStage(Done.getInstance());
  }

  /** Returns the regions of {@code system}, and starts this node's shards if need be. */
  public static Regions get(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  /** Returns the regions of {@code system}, if the application has asked for them. */
  public static Optional<Regions> ifStarted(ActorSystem<?> system) {
    return system.hasExtension(Id.INSTANCE) ? Optional.of(get(system)) : Optional.empty();
  }

  /** Returns the path of the actor of an entity, if the entity runs on this node. */
  public Optional<ActorPath> pathOf(String type, String entityId) {
    Region region = regions.get(type);
    return region == null
        ? Optional.empty()
        : access
            .hosted()
            .termOf(type + "|" + entityId)
            .map(term ->
                region
                    .actor()
                    .path()
                    .child(term.hostName())
                    .child(URLEncoder.encode(entityId, UTF_8)));
  }

  static String actorName(String type) {
    return "troupe-region-" + URLEncoder.encode(type, UTF_8);
  }

  /** Returns the actor that answers typed queries about the entities in memory. */
  public org.apache.pekko.actor.typed.ActorRef<ClusterShardingQuery> state() {
    return state;
  }

  /**
   * Returns what makes copies of a type's behaviors; empty unless it was started by the typed API.
   */
  public Optional<Function<String, Behavior<?>>> behaviorsOf(String type) {
    return Optional.ofNullable(behaviors.get(type));
  }

  /** Returns the effects with which a type was started. */
  public Optional<DeclaredEffects> effectsOf(String type) {
    return Optional.ofNullable(declared.get(type));
  }

  public NodeViews views() {
    return views;
  }

  public PekkoCounterparts counterparts() {
    return counterparts;
  }

  public Differences differences() {
    return differences;
  }

  /**
   * Starts a typed entity type, or returns its region if it was started before.
   *
   * @throws IllegalArgumentException if that was for another class of messages, or without effects
   */
  public synchronized <M, E> org.apache.pekko.actor.typed.ActorRef<E> init(
      Entity<M, E> entity, Optional<DeclaredEffects> effects) {
    String name = entity.typeKey().name();
    effects.ifPresent(it -> checkEffects(entity.typeKey(), it));
    EntityTypeKey<?> earlier = typeKeys.get(name);
    if (earlier != null && !earlier.equals(entity.typeKey())) {
      throw new IllegalArgumentException(
          "%s cannot be started, as %s has that name already: give each type its own name"
              .formatted(entity.typeKey(), earlier));
    }
    if (earlier == null && !started.containsKey(name)) {
      effects.ifPresent(it -> views.check(name, it.views()));
      EntityType type =
          EntityType.typed(
              entity,
              system,
              effects.map(it -> new OnceType(system, it, settings.keyRetention(), calls::groupOf)));
      boolean hasRole = check(type, entity.role());
      entity.settings().ifPresent(own -> differences.checkNumberOfShards(own.numberOfShards()));
      differences.checkStrategy(entity.allocationStrategy());
      differences.checkDataCenter(
          entity
              .dataCenter()
              .or(() ->
                  entity.settings().flatMap(own -> OptionConverters.toJava(own.dataCenter()))));
      effects.ifPresent(calls::add);
      effects.ifPresent(it -> declared.put(name, it));
      behaviors.put(name, id -> withoutHost(entity, id));
      publish(name, startHosting(type, extractorOf(entity)), !hasRole);
      type.once().ifPresent(once -> views.add(once.views(), id -> withoutHost(entity, id)));
      type.once()
          .ifPresent(once ->
              StoreNode.get(system)
                  .health()
                  .problems()
                  .add("the views of " + name, once::problems));
      (effects.isPresent() ? withEffects : withoutEffects).add(name);
      if (effects.isPresent() && withEffects.size() == 1) {
        startDeliveries();
      }
    }
    typeKeys.put(name, entity.typeKey());
    return Adapter.toTyped(shardRegion(name));
  }

  /** Has this node carry out a kind of call. Leaders are chosen by it, as by an entity type. */
  public void serve(ServedCall<?, ?> kind) {
    calls.serve(kind);
    String type = NodeCalls.asType(kind.call().name());
    running.add(type);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseClusterShardingShutdownRegion(),
            actorName(type),
            () -> {
              running.remove(type);
              return CompletableFuture.completedStage(Done.getInstance());
            });
  }

  /** See {@link NodeCalls#whyNoFailure}. */
  public Optional<String> whyNoFailure(Delivery call) {
    return calls.whyNoFailure(call);
  }

  /** Returns the kinds of call that this node serves. */
  public Set<String> servedCalls() {
    return calls.kinds();
  }

  public Duration keyRetention() {
    return settings.keyRetention();
  }

  private <M> Behavior<M> withoutHost(Entity<M, ?> entity, String entityId) {
    EntityContext<M> context =
        new EntityContext<>(entity.typeKey(), entityId, system.deadLetters());
    return Behaviors.setup(actor -> entity.createBehavior().apply(context));
  }

  private void checkEffects(EntityTypeKey<?> type, DeclaredEffects effects) {
    if (!effects.typeKey().equals(type)) {
      throw new IllegalArgumentException(
          "%s cannot be started with the DurableEffects of %s: make them with its own key"
              .formatted(type, effects.typeKey()));
    } else if (withoutEffects.contains(type.name())
        || (started.containsKey(type.name()) && !withEffects.contains(type.name()))) {
      throw new IllegalArgumentException(
          "%s was started without DurableEffects already: give them to the first call of init"
              .formatted(type));
    }
  }

  private void startDeliveries() {
    LostEnvelopes.watch(system);
    ShardDeliveries.start(
        run, access, calls, type -> Optional.ofNullable(regions.get(type)).map(Region::actor));
  }

  private <M, E> Extractor extractorOf(Entity<M, E> entity) {
    String name = entity.typeKey().name();
    if (entity.messageExtractor().isEmpty()) {
      return Extractor.typed(name);
    }
    differences.reportExtractor();
    // An envelope without a serializer stays here, and only its content travels.
    Serializers serializers = new Serializers(system);
    return Extractor.typed(
        name,
        entity.messageExtractor().get(),
        envelope -> serializers.hasOneFor(envelope.getClass()));
  }

  /**
   * Starts a classic entity type, or returns its region if it was started before. A region that has
   * stopped gets a successor, whose entities have the props and settings of the first start.
   */
  public synchronized ActorRef start(EntityType type, Extractor extractor) {
    String name = type.name();
    if (started.containsKey(name)) {
      ActorRef earlier = shardRegion(name);
      return stopped.remove(earlier)
          ? startClassic(name, region(name, type.settings()), extractor, false)
          : earlier;
    } else if (!check(type, Optional.empty())) {
      return startProxy(name, Optional.empty(), extractor);
    }
    differences.reportExtractor();
    return startClassic(name, startHosting(type, extractor), extractor, false);
  }

  /** Starts a proxy of a type, or returns the one that was started before. */
  public synchronized ActorRef startProxy(String type, Optional<String> role, Extractor extractor) {
    ActorRef earlier = proxies.get(type);
    if (earlier != null && !stopped.remove(earlier)) {
      return earlier;
    }
    ClusterShardingSettings configured = ClusterShardingSettings.create(system.classicSystem());
    Names.require("entity type", type);
    differences.checkRole(type, role);
    differences.checkSettings(configured);
    counterparts.startsType(type);
    differences.reportExtractor();
    if (!started.containsKey(type)) {
      differences.reportProxy();
    }
    return startClassic(type, region(type, configured), extractor, true);
  }

  /** Returns whether this node has the type's role, and reports the settings without effect. */
  private boolean check(EntityType type, Optional<String> role) {
    Names.require("entity type", type.name());
    if (PekkoRegions.isRunByPekko(system.classicSystem(), type.name())) {
      throw new TroupeConfigurationException(
          ("Pekko's Cluster Sharding has started the entity type %s already, so each entity would"
                  + " run twice: start the type or daemon process only with Troupe, or give one of"
                  + " them another name")
              .formatted(Printable.of(type.name())));
    }
    boolean hasRole =
        differences.checkRole(
            type.name(), role.or(() -> OptionConverters.toJava(type.settings().role())));
    differences.checkSettings(type.settings());
    counterparts.startsType(type.name());
    return hasRole;
  }

  private ActorRef startHosting(EntityType type, Extractor extractor) {
    HostSettings hosting = HostSettings.of(type, settings);
    ActorRef region = region(type.name(), type.settings());
    region.tell(new RegionActor.StartHosting(type, hosting, extractor), ActorRef.noSender());
    LeaderQuota quota = StoreNode.get(system).health().quota();
    if (!hasHosted && quota.isCold()) {
      quota.await(WarmUp.run(system, transport, this::usesKeys));
    }
    hasHosted = true;
    return region;
  }

  /** Waits for the end of an {@link #init} that is under way. */
  private synchronized boolean usesKeys() {
    return !withEffects.isEmpty();
  }

  private ActorRef startClassic(
      String type, ActorRef region, Extractor extractor, boolean isProxy) {
    // The name of a stopped actor is not free at once. No encoded type has a colon.
    String suffix = (isProxy ? proxies : started).containsKey(type) ? ":" + ++restarts : "";
    ActorRef classic =
        ((ExtendedActorSystem) system.classicSystem())
            .systemActorOf(
                ClassicRegionActor.create(
                    region,
                    extractor,
                    isProxy,
                    differences,
                    run.measurements().ofType(type),
                    stopped::add),
                (isProxy ? "troupe-proxy-" : "troupe-classic-")
                    + URLEncoder.encode(type, UTF_8)
                    + suffix);
    publish(type, classic, isProxy);
    return classic;
  }

  private void publish(String type, ActorRef region, boolean isProxy) {
    (isProxy ? proxies : started).put(type, region);
    if (!isProxy) {
      running.add(type);
    }
    boolean isTyped = region.path().name().equals(actorName(type));
    ActorRef shown =
        isTyped ? ObservedRegion.of(region, differences::reportPekkoReference) : region;
    PekkoRegions.add(system.classicSystem(), type, shown, isProxy);
  }

  private ActorRef region(String type, ClusterShardingSettings sharding) {
    return regions.computeIfAbsent(type, name -> spawn(name, sharding)).actor();
  }

  private Region spawn(String type, ClusterShardingSettings sharding) {
    int maxHeld = settings.maxBuffered(sharding.tuningParameters().bufferSize());
    org.apache.pekko.actor.typed.ActorRef<Object> region =
        SystemActors.start(
            system,
            RegionActor.create(
                new RegionActor.Setup(
                    type,
                    run,
                    access,
                    ring,
                    transport,
                    maxHeld,
                    settings.maxHeldTime(),
                    settings.interruptsAsks(),
                    settings.dropsTimedOutAsks())),
            actorName(type),
            ShardingDispatcher.SELECTOR);
    transport.add(type, region);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseClusterShardingShutdownRegion(),
            actorName(type),
            () -> {
              CompletableFuture<Done> done = new CompletableFuture<>();
              CompletableFuture<Done> flushed = new CompletableFuture<>();
              afterClassicRegions(type, () -> region.tell(new RegionActor.Flush(flushed)));
              flushed.minimalCompletionStage().thenRun(() -> region.tell(new Hosts.StopAll(done)));
              return done.whenComplete((ended, never) -> running.remove(type));
            });
    return new Region(
        Adapter.toClassic(region), new Asks(type, settings.refusesHopelessAsks(), run, access));
  }

  /** Runs {@code next} when the messages that were sent to a type's classic regions have passed. */
  private void afterClassicRegions(String type, Runnable next) {
    CompletableFuture<?>[] passed =
        Stream.concat(Stream.ofNullable(started.get(type)), Stream.ofNullable(proxies.get(type)))
            .filter(region -> !region.path().name().equals(actorName(type)))
            .filter(region -> !stopped.contains(region))
            .map(region -> Patterns.ask(region, new Identify(type), PASS_TIMEOUT))
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture<?>[]::new);
    CompletionStage<Void> all = CompletableFuture.allOf(passed);
    all.whenComplete((done, timeout) -> next.run());
  }

  /** Returns the names of the types that may run on this node, as a view. */
  public Set<String> typeNames() {
    return Collections.unmodifiableSet(started.keySet());
  }

  /**
   * Returns the region of a type, or else its proxy.
   *
   * @throws IllegalStateException if neither was started on this node
   */
  public ActorRef shardRegion(String type) {
    ActorRef region = started.get(type);
    return region == null ? proxy(type) : region;
  }

  /**
   * Returns the proxy of a type.
   *
   * @throws IllegalStateException if no proxy of the type was started on this node
   */
  public ActorRef proxy(String type) {
    return Optional.ofNullable(proxies.get(type)).orElseThrow(() -> notStarted(type));
  }

  /**
   * Returns a reference to an entity.
   *
   * @throws IllegalStateException if the type was not started on this node
   */
  public <M> EntityRef<M> entityRefFor(
      EntityTypeKey<M> type, String entityId, Optional<String> dataCenter, boolean isUnderLease) {
    return reference(
        type, entityId, new LimitedEntityRef.Options(dataCenter, isUnderLease, Optional.empty()));
  }

  /**
   * Returns a reference whose asks have the caller's key, or else each a key of its own.
   *
   * @throws IllegalStateException if the type was not started on this node, or without effects
   * @throws IllegalArgumentException if the key or the id cannot be stored
   */
  public <M> EntityRef<M> entityRefOnce(
      EntityTypeKey<M> type, String entityId, Optional<GivenKey> key) {
    if (withoutEffects.contains(type.name())) {
      throw new IllegalStateException(
          "entities of type %s take no keys: start them with init(entity, DurableEffects.none(type))"
              .formatted(Printable.of(type.name())));
    }
    LimitedEntityRef.Keys keys = askKeys.of(type.name(), entityId, key);
    return reference(
        type, entityId, new LimitedEntityRef.Options(Optional.empty(), false, Optional.of(keys)));
  }

  private <M> EntityRef<M> reference(
      EntityTypeKey<M> type, String entityId, LimitedEntityRef.Options options) {
    Region region = regions.get(type.name());
    if (region == null) {
      throw notStarted(type.name());
    }
    Objects.requireNonNull(entityId, "entityId");
    differences.checkDataCenter(options.dataCenter());
    return new LimitedEntityRef<>(shardRegion(type.name()), type, entityId, options, region.asks());
  }

  private static IllegalStateException notStarted(String type) {
    return new IllegalStateException(
        "entities of type "
            + Printable.of(type)
            + " are not started on this node: call init first, or start or startProxy");
  }

  /**
   * Returns the setup of an ActorSystem that has references to the entities of some types, and
   * drops their messages. Nothing starts until the application asks for sharding.
   */
  public static ExtensionSetup<Regions> withoutEntities(List<String> types) {
    return new ExtensionSetup<>(Id.INSTANCE, system -> new Regions(system).dropping(types)) {};
  }

  private Regions dropping(List<String> types) {
    ActorRef nobody = system.classicSystem().deadLetters();
    for (String type : types) {
      regions.put(type, new Region(nobody, new Asks(type, false, run, access)));
      proxies.put(type, nobody);
    }
    return this;
  }

  private static final class Id extends ExtensionId<Regions> {
    private static final Id INSTANCE = new Id();

    @Override
    public Regions createExtension(ActorSystem<?> system) {
      return new Regions(system);
    }
  }
}
