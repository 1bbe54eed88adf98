package io.troupe.sharding.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.cluster.downing.LocalStore;
import io.troupe.sharding.internal.cluster.downing.OutsideNodes;
import io.troupe.sharding.internal.cluster.downing.ProviderRisk;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.internal.cluster.maintenance.Maintenance;
import io.troupe.sharding.internal.cluster.placement.Departure;
import io.troupe.sharding.internal.cluster.placement.LeaderSpreadActor;
import io.troupe.sharding.internal.cluster.placement.PlacementActor;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingFile;
import io.troupe.sharding.internal.common.Measurements;
import io.troupe.sharding.internal.common.ProblemSources;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.common.StoreSettings;
import io.troupe.sharding.internal.common.SystemActors;
import io.troupe.sharding.internal.data.backup.NodeBackups;
import io.troupe.sharding.internal.shard.client.Activity;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import io.troupe.sharding.internal.shard.client.HostedEntities;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import io.troupe.sharding.internal.shard.machine.LargeItems;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The Pekko extension that keeps this node's shards and reaches all others. It starts with the
 * first plugin or entity type that needs it. Thread-safe.
 */
public final class StoreNode implements Extension {
  private final ActorSystem<?> system;
  private final ReplicaHost replicaHost;
  private final Surroundings surroundings;
  private final LocalNode.Joined self;
  private final StoreSettings settings;
  private final ShardDatabase database;

  private final Shard.Shared shared;
  private final LargeItems largeItems;
  private final Maintenance maintenance;
  private final NodeBackups backups;
  private final HostedEntities hosted = new HostedEntities();
  private final ProblemSources problems = new ProblemSources();
  private final Measurements measurements = new Measurements();
  private final HealthMonitor monitor;
  private final long host;
  private final AtomicLong lastRequest;
  private final CompletableFuture<Shards> shards = new CompletableFuture<>();
  private final CompletableFuture<Shards> openShards = new CompletableFuture<>();
  private final RestoreGate restoreGate;

  private volatile @Nullable RingClient ringClient;
  private volatile List<LocalReplica<?, ?, ?>> replicas = List.of();
  private final AtomicReference<@Nullable Placement> newest = new AtomicReference<>();

  /** Exists once there is a placement. Used on the thread of the ring's coordinator. */
  private @Nullable ActorRef<PlacementActor.Event> placementActor;

  private StoreNode(ActorSystem<?> system) {
    this.system = system;
    this.replicaHost = ReplicaHost.get(system);
    this.surroundings = replicaHost.surroundings();
    RandomGenerator random = surroundings.newRandom();
    this.host = random.nextLong();
    this.lastRequest = new AtomicLong(random.nextLong());
    this.settings = StoreSettings.read(system.settings().config());
    this.restoreGate = new RestoreGate(system.settings().config());
    problems.add("the restore", restoreGate::problems);
    this.self = LocalNode.join(system);
    ExecutionContextExecutor executor = system.dispatchers().lookup(ShardingDispatcher.SELECTOR);
    this.shared =
        new Shard.Shared(
            self.node(),
            host,
            settings,
            new Semaphore(settings.maxUploadBytes()),
            new ConcurrencyLimit(StoreSettings.MAX_LARGE_WRITES, executor),
            new Activity(),
            replicaHost.compatibility(),
            surroundings::nanoTime,
            replicaHost.scheduler(),
            executor);
    this.largeItems = new LargeItems(settings.maxUploadBytes());
    this.backups = new NodeBackups(system, largeItems, this::newRequest);
    this.database =
        new ShardDatabase(
            surroundings,
            replicaHost.directory("shards"),
            settings,
            new RingFile(replicaHost).isReplicated());
    problems.add("the database", database::problems);
    this.maintenance = new Maintenance(shared, database, largeItems, this::placement);
    problems.add("erasure", maintenance::problems);
    problems.add("the backups", backups::problems);
    Adapter.toClassic(system).registerOnTermination(database::close);
    this.monitor =
        new HealthMonitor(
            system,
            new HealthMonitor.Setup(
                host,
                this::placement,
                maintenance::isRefilling,
                this::isDamaged,
                database::isWhole,
                restoreGate::problems,
                problems));
    monitor.start(system);
    Departure.register(system, replicaHost, this::placement);
    if (system.settings().classicSettings().HasCluster()) {
      followCluster();
    }
    LocalNode.whenFoundersAreKnown(system, self, this::startRing);
  }

  private Set<NodeId> nodesNotCounting() {
    return monitor.nodes().stream()
        .filter(node -> node.notCounting() > 0)
        .map(node -> node.node())
        .collect(Collectors.toSet());
  }

  private void followCluster() {
    LocalStore.get(Adapter.toClassic(system)).setStore(this::placement, this::nodesNotCounting);
    problems.add("Pekko Cluster", OutsideNodes.problems(Adapter.toClassic(system), clock()));
    if (self.temporaryFounder().isEmpty()) {
      ProviderRisk.of(system.settings().config())
          .ifPresent(LoggerFactory.getLogger(ProviderRisk.class)::warn);
    }
  }

  private void startRing(LocalNode.Joined joined) {
    RingClient ring = new RingClient(system, joined);
    ringClient = ring;
    backups.start(ring, shards().thenApply(Shards::all));
    monitor.watch(ring.replica().group());
    ring.watch(now -> onPlacement(ring, now));
  }

  /**
   * Returns the extension of {@code system}, and starts it if need be.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is missing or wrong
   */
  public static StoreNode get(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  /** Returns whether the extension of {@code system} exists. */
  public static boolean isStarted(ActorSystem<?> system) {
    return system.hasExtension(Id.INSTANCE);
  }

  /** Returns this node. */
  public NodeId self() {
    return self.node();
  }

  /** Returns whether this node holds shards or may get some, and so may lead them. */
  public boolean mayHoldShards() {
    return self.holds();
  }

  /**
   * Returns the shards for reading and writing data: once it is known which node has which, and
   * this node waits for no restore.
   */
  public CompletionStage<Shards> shards() {
    return openShards;
  }

  /** Returns the shards for operators, once it is known which node has which. */
  public CompletionStage<Shards> placedShards() {
    return shards;
  }

  /** Returns what keeps {@link #shards} from the application until a backup is restored. */
  public RestoreGate restoreGate() {
    return restoreGate;
  }

  /** Returns the {@link #placedShards}, or empty as long as they are not known. */
  public Optional<Shards> shardsNow() {
    return Optional.ofNullable(shards.getNow(null));
  }

  /**
   * A way to each shard, wherever it is.
   *
   * @param keys tells the shard of a persistence id
   * @param all by number
   */
  public record Shards(KeySpace keys, List<Shard> all) {
    public Shards {
      all = List.copyOf(all);
    }

    /** Returns the number of the shard that holds a persistence id. */
    public int numberOf(String persistenceId) {
      return keys.shardOf(persistenceId.getBytes(UTF_8));
    }

    /** Returns the shard that holds a persistence id. */
    public Shard of(String persistenceId) {
      return all.get(numberOf(persistenceId));
    }
  }

  /** Returns this node's way to the ring group. Call it once there is a {@link #placement}. */
  public RingClient ring() {
    return Objects.requireNonNull(ringClient, "this node has not joined a Pekko Cluster yet");
  }

  /**
   * Returns this node's replicas of the shards, by number; none before {@link #shards} are known.
   */
  public List<LocalReplica<?, ?, ?>> replicas() {
    return replicas;
  }

  /** Returns which node holds which shard, as this node knows it; empty before it knows. */
  public Optional<Placement> placement() {
    return Optional.ofNullable(newest.get());
  }

  /** Returns what is degraded, as this node sees it; empty before it knows where the shards are. */
  public Optional<Health> health() {
    return placement().map(this::healthOf);
  }

  /** Returns what is degraded in a placement, as this node sees it. */
  public Health healthOf(Placement now) {
    return monitor.health(now);
  }

  /** Returns the part that answers the questions about health. */
  public HealthMonitor monitor() {
    return monitor;
  }

  /** Returns the registry by which other parts add problems to this node's health. */
  public ProblemSources problems() {
    return problems;
  }

  private boolean isDamaged() {
    return maintenance.isRefilling() || !database.problems().isEmpty();
  }

  private void onPlacement(RingClient ring, Placement now) {
    newest.set(now);
    backups.onRingState(ring, now.isCurrent());
    database.setReplicated(now.isReplicated());
    if (placementActor == null) {
      placementActor = startShards(ring, now);
    } else {
      placementActor.tell(new PlacementActor.Changed(now));
    }
    maintenance.onRingState();
  }

  private ActorRef<PlacementActor.Event> startShards(RingClient ring, Placement first) {
    ShardGroups groups = ShardGroups.open(first, replicaHost, database, largeItems, shared);
    replicas = groups.replicas();
    replicas.forEach(replica -> monitor.watch(replica.group()));
    SystemActors.start(
        system,
        LeaderSpreadActor.create(
            self.node(), groups.shards(), monitor::isUnfitToLead, surroundings),
        "troupe-leaders",
        ShardingDispatcher.SELECTOR);
    maintenance.start(system, ring, groups.shards(), groups.replicas(), monitor::confirmedStates);
    Shards placed = new Shards(first.table().keys(), groups.shards());
    shards.complete(placed);
    restoreGate.await(groups.shards()).thenRun(() -> openShards.complete(placed));
    return SystemActors.start(
        system,
        PlacementActor.create(
            new PlacementActor.Setup(
                self.node(),
                replicaHost::isReachable,
                ring,
                groups.shards(),
                groups.replicas(),
                first,
                this::healthOf)),
        "troupe-placement",
        ShardingDispatcher.SELECTOR);
  }

  /** Returns this node's part in backups, and its way to read all shards at one moment. */
  public NodeBackups backups() {
    return backups;
  }

  /** Returns the counter of this node's writes to shards. */
  public Activity activity() {
    return shared.activity();
  }

  /** Returns the largest command that a shard takes, in bytes. */
  public int maxObjectBytes() {
    return settings.maxObjectBytes();
  }

  /** Returns a random id of this run of the ActorSystem. */
  public long host() {
    return host;
  }

  /** Returns a number for a request, by which the shard knows it if it comes again. */
  public long newRequest() {
    return lastRequest.incrementAndGet();
  }

  /** Returns the time of day, in microseconds since 1970. */
  public long currentMicros() {
    return TimeUnit.MILLISECONDS.toMicros(surroundings.currentTimeMillis());
  }

  /** Returns the scheduler that follows {@link #clock}, also under a test's manual time. */
  public Scheduler scheduler() {
    return replicaHost.scheduler();
  }

  /** Returns a monotonic clock, as {@link System#nanoTime}. */
  public LongSupplier clock() {
    return surroundings::nanoTime;
  }

  /** Returns the entities that run here because this node leads their shard. */
  public HostedEntities hosted() {
    return hosted;
  }

  /** Returns what takes this node's measurements. */
  public Measurements measurements() {
    return measurements;
  }

  /** The extension's id. */
  public static final class Id extends ExtensionId<StoreNode> {
    private static final Id INSTANCE = new Id();

    private Id() {}

    @Override
    public StoreNode createExtension(ActorSystem<?> system) {
      return new StoreNode(system);
    }
  }
}
