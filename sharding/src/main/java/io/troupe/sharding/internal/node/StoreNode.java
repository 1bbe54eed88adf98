package io.troupe.sharding.internal.node;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.EntitySettings;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.LastResult;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.base.pekko.AskNames;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.cluster.bootstrap.SecondStore;
import io.troupe.sharding.internal.cluster.downing.LocalStore;
import io.troupe.sharding.internal.cluster.downing.OutsideNodes;
import io.troupe.sharding.internal.cluster.downing.ProviderRisk;
import io.troupe.sharding.internal.cluster.fitness.FitnessActor;
import io.troupe.sharding.internal.cluster.fitness.FitnessView;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.internal.cluster.health.LeaderQuota;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.cluster.leave.Departure;
import io.troupe.sharding.internal.cluster.maintenance.Maintenance;
import io.troupe.sharding.internal.cluster.placement.BegunShards;
import io.troupe.sharding.internal.cluster.placement.LeaderSpreadActor;
import io.troupe.sharding.internal.cluster.placement.PlacementActor;
import io.troupe.sharding.internal.cluster.placement.TypeWatch;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingFile;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.shard.client.Activity;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.client.ShortNodes;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import io.troupe.sharding.internal.shard.database.StateConversion;
import io.troupe.sharding.internal.shard.machine.OffsetClock;
import io.troupe.sharding.internal.shard.rolling.IgnoredSettings;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The Pekko extension that starts the parts of the store on this node, and connects them. {@link
 * AutoStart} asks for it, or else the first plugin or entity type. {@link #start} has the steps.
 * Other classes keep only the parts that they need. Thread-safe.
 */
public final class StoreNode implements Extension {
  private static final ExtensionId<StoreNode> ID =
      new ExtensionId<>() {
        @Override
        public StoreNode createExtension(ActorSystem<?> system) {
          StoreNode node = new StoreNode(system);
          node.start();
          return node;
        }
      };

  private final ActorSystem<?> system;
  private final ReplicaHost host;
  private final LocalNode.Joined self;
  private final LocalBootstrap bootstrap;
  private final NodeRun run;
  private final Shard.Shared shared;
  private final ShardAccess shards;
  private final RingView ring = new RingView();
  private final ShardDatabase database;
  private final RestoreGate restoreGate;
  private final MigrationGate migrationGate;
  private final StateConversion conversion;
  private final Maintenance maintenance;
  private final HealthMonitor health;
  private final FitnessView fitness;

  /** Exists once there is a placement. Used on the thread of the ring's coordinator. */
  private @Nullable ActorRef<PlacementActor.Event> placementActor;

  /** Gives this node its name and role, and makes the parts. */
  private StoreNode(ActorSystem<?> system) {
    this.system = system;
    this.host = ReplicaHost.get(system);
    this.bootstrap = LocalBootstrap.get(system.classicSystem());
    StoreSettings settings = StoreSettings.read(system.settings().config());
    IgnoredSettings.warnOf(system.settings().config());
    this.restoreGate = new RestoreGate();
    this.self = LocalNode.join(system);
    if (self.holds()) {
      settings.requireHeapForShards();
      Heap.oversizedBudgets(system.settings().config(), "troupe.sharding.state.cache-size")
          .forEach(LoggerFactory.getLogger(StoreNode.class)::warn);
    }
    this.run = new NodeRun(self.node(), host);
    AskNames.startAt(system.classicSystem(), run.id());
    ExecutionContextExecutor executor = system.dispatchers().lookup(ShardingDispatcher.SELECTOR);
    this.shared =
        new Shard.Shared(
            self.node(),
            run.id(),
            settings,
            new Semaphore(settings.maxUploadBytes()),
            new ConcurrencyLimit(StoreSettings.MAX_LARGE_WRITES, executor),
            new Activity(),
            host.pace(),
            new ShortNodes(run.clock(), host::isReachable),
            host.compatibility(),
            run.clock(),
            new OffsetClock(run::currentMicros),
            run.scheduler(),
            executor);
    this.migrationGate =
        new MigrationGate(
            system.settings().config(),
            host.directory("opened"),
            () -> ring.client().newestState().getFoundedMillis(),
            system.dispatchers().lookup(ShardingDispatcher.IO));
    this.shards =
        new ShardAccess(
            system, shared, restoreGate, migrationGate, () -> health().readiness().reasons());
    this.database =
        new ShardDatabase(
            host.surroundings(),
            host.pace(),
            host.directory("shards"),
            settings,
            new RingFile(host).isReplicated());
    this.conversion = new StateConversion(database);
    this.maintenance = new Maintenance(shared, database, shards.largeItems(), ring::placement);
    Adapter.toClassic(system).registerOnTermination(database::close);
    this.health =
        new HealthMonitor(
            system,
            new HealthMonitor.Setup(
                run.id(),
                ring::placement,
                ring::begunShards,
                ring::lacksReplica,
                settings.refills(),
                maintenance::isRefilling,
                () -> maintenance.isRefilling() || !database.problems().isEmpty(),
                database::isWhole,
                conversion::progress,
                this::waitsFor,
                this::whyClosed,
                new LeaderQuota(isCold())));
    LastResult<Placement, List<NodeId>> nodesOf = new LastResult<>(Survey::nodesOf);
    this.fitness =
        FitnessActor.start(
            system,
            () -> ring.placement().map(nodesOf).orElse(List.of()),
            LocalStore.get(Adapter.toClassic(system))::isDowned,
            health);
  }

  /**
   * Runs the steps of the store's start. None waits for another node. The last steps run on the
   * caller's thread, unless the state is converted or the node of a test has yet to join.
   */
  private void start() {
    listProblems();
    StoreParts.start(system, this);
    health.start(system);
    watchDisk();
    prepareDeparture();
    followPekkoCluster();
    ring.watch(now -> bootstrap.foreignNodes().onState(ring.client().newestState()));
    ring.watch(this::startOrMoveShards);
    CompletableFuture<Void> ringStarted =
        convertState()
            .thenCompose(converted -> LocalNode.withFounders(system, self))
            .thenAccept(this::startRing);
    reportFailureOf(ringStarted);
  }

  /**
   * Returns the extension of {@code system}, and starts it if need be.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is missing or wrong
   */
  public static StoreNode get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Returns whether the extension of {@code system} exists. */
  public static boolean isStarted(ActorSystem<?> system) {
    return system.hasExtension(ID);
  }

  /** Returns this node's ids, time and measurements. */
  public NodeRun run() {
    return run;
  }

  /** Returns this node's access to the shards. */
  public ShardAccess shards() {
    return shards;
  }

  /** Returns the part that finds or founds this node's store. */
  public LocalBootstrap bootstrap() {
    return bootstrap;
  }

  /** Returns the ring group as this node knows it. */
  public RingView ring() {
    return ring;
  }

  /** Returns the part that answers the questions about health. */
  public HealthMonitor health() {
    return health;
  }

  /** Returns the part that does for this node's replicas what no request asks for. */
  public Maintenance maintenance() {
    return maintenance;
  }

  /** See {@link ShardDatabase#compactionDebtBytes}. */
  public long compactionDebtBytes() {
    return database.compactionDebtBytes();
  }

  /** Returns whether this node holds shards or may get some, and so may lead them. */
  public boolean mayHoldShards() {
    return self.holds();
  }

  /** Nobody waits for the founders of a new store yet, and they are all equally cold. */
  private boolean isCold() {
    return host.surroundings().isFirstInJvm()
        && self.holds()
        && !LocalNode.isAboutToFound(system, self);
  }

  /** The bootstrap advises {@code troupe init}, which would leave a database's data behind. */
  private List<String> waitsFor() {
    String more =
        migrationGate.isEnabled() && bootstrap.awaitsCommand()
            ? ". To keep the data of the plugins in troupe.sharding.switch.replaces, bootstrap the"
                + " cluster with `troupe migrate start`"
            : "";
    return bootstrap.waitsFor().stream().map(reason -> reason + more).toList();
  }

  private List<String> whyClosed() {
    List<String> restore = restoreGate.problems().stream().map(Finding::line).toList();
    return restore.isEmpty() ? migrationGate.whyClosed() : restore;
  }

  private void listProblems() {
    health.problems().add("the closed store", migrationGate::problems);
    health.problems().add("the restore", restoreGate::problems);
    health.problems().add("the bootstrap", bootstrap::problems);
    health.problems().add("the application's groups", this::groupsNotBegun);
    health.problems().add("the database", database::problems);
    health.problems().add("the conversion", conversion::problems);
    health.problems().add("erasure", maintenance::problems);
    health.problems().add("the entities", () -> run.measurements().failing().problems(run.self()));
    Duration overdueAfter = EntitySettings.read(system.settings().config()).overdueAfter();
    health
        .problems()
        .add(
            "the outbox messages and timers",
            () -> shards.overdue(run.currentMillis(), overdueAfter));
    health
        .problems()
        .add(
            "the calls",
            () -> PausedKinds.problems(shards.ledCalls(), () -> PausedKinds.served(health)));
  }

  private List<Finding> groupsNotBegun() {
    return host.notBegun().stream()
        .map(member ->
            FindingCode.GROUP_NOT_BEGUN.of(
                List.of(self.node()),
                "the %s serves nothing: it has no data on node %s, nor on a member that leads it"
                    .formatted(member, self.node()),
                "if it had data, start its members with their volumes. To bootstrap it empty, as"
                    + " after a restore, run `troupe init` at that node"))
        .toList();
  }

  private void prepareDeparture() {
    new Departure(system, run.id(), health, ring::placement, ring::client)
        .register(shards.leaderWork()::finish);
  }

  private CompletableFuture<Void> convertState() {
    return conversion.start(system.dispatchers().lookup(ShardingDispatcher.IO));
  }

  /** Throws a failure that is known already. No caller hears a later one, so that ends the node. */
  private void reportFailureOf(CompletableFuture<Void> steps) {
    try {
      steps.getNow(null);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
    var _ = steps.whenComplete((done, failure) -> endIfFailed(failure));
  }

  private void endIfFailed(@Nullable Throwable failure) {
    if (failure != null) {
      LoggerFactory.getLogger(StoreNode.class)
          .error("The store could not start, so this node ends", failure);
      system.terminate();
    }
  }

  private void watchDisk() {
    ExecutionContextExecutor blocking = system.dispatchers().lookup(ShardingDispatcher.IO);
    DiskWatch watch =
        new DiskWatch(
            system.settings().config(),
            host,
            database,
            shared.shortNodes(),
            health.notes(),
            blocking);
    health.problems().add("the disk", watch::problems);
    watch.start(self.holds());
  }

  private void followPekkoCluster() {
    if (!system.settings().classicSettings().HasCluster()) {
      return;
    }
    LocalStore.get(Adapter.toClassic(system)).setStore(ring::placement, health);
    health
        .problems()
        .add("Pekko Cluster", OutsideNodes.problems(Adapter.toClassic(system), run.clock()));
    if (self.temporaryFounder().isEmpty()) {
      ProviderRisk.of(system.settings().config())
          .ifPresent(LoggerFactory.getLogger(ProviderRisk.class)::warn);
    }
  }

  private void startRing(LocalNode.Joined joined) {
    if (database.isClosed()) {
      return; // the node has ended during an earlier step
    }
    SecondStore.refuse(host);
    RingClient client = new RingClient(system, joined, health.notes());
    health.problems().add("the bootstrap node", client::problems);
    health.watch(client.replica().group());
    ring.follow(
        client,
        bootstrap.follow(
            client,
            run.id(),
            health.notes(),
            number -> shards.placedNow().map(placed -> placed.all().get(number).loadStatus())));
  }

  private void startOrMoveShards(Placement now) {
    database.setReplicated(now.isReplicated());
    if (placementActor == null) {
      placementActor = startShards(now);
    } else {
      placementActor.tell(new PlacementActor.Changed(now));
    }
    maintenance.onRingState();
  }

  private ActorRef<PlacementActor.Event> startShards(Placement first) {
    BegunShards begun = new BegunShards(ring.client());
    ShardGroups groups =
        ShardGroups.open(
            first, ring.begunShards(), begun, host, database, shards.largeItems(), shared);
    groups.replicas().forEach(replica -> health.watch(replica.group()));
    TypeWatch types = new TypeWatch(host, health, shards.usedTypes(), fitness);
    SystemActors.start(
        system,
        LeaderSpreadActor.create(
            new LeaderSpreadActor.Setup(
                groups.shards(),
                ring.client().replica().group(),
                () -> ring.placement().orElse(first).ringVoters(),
                types,
                fitness,
                health.problems())),
        "troupe-leaders",
        ShardingDispatcher.SELECTOR);
    maintenance.start(
        system,
        run,
        ring.client(),
        shards.leaderWork(),
        groups.shards(),
        groups.replicas(),
        health::confirmedStates);
    if (ring.client().newestState().getAwaitsRestore()) {
      restoreGate.enable(
          () -> ring.client().submit(RingCommand.newBuilder().setRestored(true).build()));
    }
    shards.onPlaced(new Shards(first.table().keys(), groups.shards()), groups.replicas());
    return SystemActors.start(
        system,
        PlacementActor.create(
            new PlacementActor.Setup(
                self.node(),
                host::isReachable,
                health::mayEndAtAnyMoment,
                ring.client(),
                begun,
                groups.shards(),
                groups.replicas(),
                first,
                health::of,
                health.surveyor(),
                types)),
        "troupe-placement",
        ShardingDispatcher.SELECTOR);
  }
}
