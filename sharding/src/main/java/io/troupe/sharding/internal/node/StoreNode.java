package io.troupe.sharding.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.client.Activity;
import io.troupe.sharding.internal.client.ConcurrencyLimit;
import io.troupe.sharding.internal.client.HostedEntities;
import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.common.ProtobufCodec;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.common.StoreSettings;
import io.troupe.sharding.internal.database.ScanActor;
import io.troupe.sharding.internal.database.ShardDatabase;
import io.troupe.sharding.internal.machine.LargeItems;
import io.troupe.sharding.internal.machine.ReplicaLink;
import io.troupe.sharding.internal.machine.ShardMachine;
import io.troupe.sharding.internal.placement.Departure;
import io.troupe.sharding.internal.placement.LeaderSpreadActor;
import io.troupe.sharding.internal.placement.PlacementActor;
import io.troupe.sharding.internal.placement.RefillActor;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.replica.LocalReplica;
import io.troupe.sharding.internal.ring.LocalNode;
import io.troupe.sharding.internal.ring.RefillTurn;
import io.troupe.sharding.internal.ring.RingClient;
import io.troupe.sharding.internal.ring.RingFile;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.HashSet;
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
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The Pekko extension that keeps this node's shards and reaches all others. It starts with the
 * first plugin or entity type that needs it. Thread-safe.
 */
public final class StoreNode implements Extension {
  /** The prefix of the names of shards' groups. */
  private static final String NAME = "shard-";

  private final ActorSystem<?> system;
  private final ReplicaHost replicaHost;
  private final Surroundings surroundings;
  private final LocalNode.Joined self;
  private final StoreSettings settings;
  private final ShardDatabase database;

  private final Shard.Shared shared;
  private final LargeItems largeItems;
  private final HostedEntities hosted = new HostedEntities();
  private final long host;
  private final AtomicLong lastRequest;
  private final CompletableFuture<Shards> shards = new CompletableFuture<>();

  private volatile @Nullable RingClient ringClient;
  private volatile List<LocalReplica<?, ?, ?>> replicas = List.of();
  private final AtomicReference<@Nullable Placement> newest = new AtomicReference<>();

  /** Whether a replica here lacks its state, as last seen. */
  private volatile boolean isRefilled;

  /** Is there once it is known which node has which shard. */
  private @Nullable ActorRef<PlacementActor.Event> placement;

  private StoreNode(ActorSystem<?> system) {
    this.system = system;
    this.replicaHost = ReplicaHost.get(system);
    this.surroundings = replicaHost.surroundings();
    RandomGenerator random = surroundings.newRandom();
    this.host = random.nextLong();
    this.lastRequest = new AtomicLong(random.nextLong());
    this.settings = StoreSettings.read(system.settings().config());
    this.self = LocalNode.join(system);
    ExecutionContextExecutor executor = system.dispatchers().lookup(ShardingDispatcher.SELECTOR);
    this.shared =
        new Shard.Shared(
            self.node(),
            host,
            settings,
            new Semaphore(settings.mostUploadBytes()),
            new ConcurrencyLimit(StoreSettings.MOST_LARGE_WRITES, executor),
            new Activity(),
            replicaHost.compatibility(),
            surroundings::nanoTime,
            replicaHost.scheduler(),
            executor);
    this.largeItems = new LargeItems(settings.mostUploadBytes());
    this.database =
        new ShardDatabase(
            surroundings,
            replicaHost.directory("shards"),
            settings,
            new RingFile(replicaHost).isReplicated(),
            this::refillTurn);
    Adapter.toClassic(system).registerOnTermination(database::close);
    Departure.register(system, replicaHost, this::placement);
    LocalNode.whenFoundersAreKnown(system, self, this::startRing);
  }

  private void startRing(LocalNode.Joined joined) {
    RingClient ring = new RingClient(system, joined);
    ringClient = ring;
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

  /** Returns this node. */
  public NodeId self() {
    return self.node();
  }

  /** Returns whether this node holds shards or may get some, and so may lead them. */
  public boolean mayHoldShards() {
    return self.holds();
  }

  /** Returns the shards, once it is known which node has which. */
  public CompletionStage<Shards> shards() {
    return shards;
  }

  /** Returns the shards, or empty as long as that is not known. */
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
    return Health.of(now, replicaHost::isReachable)
        .with(self.node(), isRefilled || database.isRefilled(), database.problems());
  }

  private void onPlacement(RingClient ring, Placement now) {
    newest.set(now);
    database.setReplicated(now.isReplicated());
    if (placement == null) {
      placement = begin(ring, now);
    } else {
      placement.tell(new PlacementActor.Changed(now));
    }
  }

  /** Starts the replicas of this node, and makes a way to all other shards. */
  private ActorRef<PlacementActor.Event> begin(RingClient ring, Placement first) {
    List<Shard> all = new ArrayList<>();
    List<LocalReplica<?, ?, ?>> opened = new ArrayList<>();
    List<ReplicaLink> links = new ArrayList<>();
    KeySpace keys = first.table().keys();
    for (int number = 0; number < keys.shards(); number++) {
      List<NodeId> nodes = first.nodesOf(number);
      ReplicaLink link = new ReplicaLink(largeItems);
      LocalReplica<Command, Query, Reply> replica = open(number, first, link);
      links.add(link);
      all.add(new Shard(number, replica.group(), nodes, link, shared));
      opened.add(replica);
    }
    replicas = List.copyOf(opened);
    Shards known = new Shards(keys, all);
    system.systemActorOf(
        LeaderSpreadActor.create(self.node(), known.all(), surroundings),
        "troupe-leaders",
        ShardingDispatcher.SELECTOR);
    raiseLevel();
    system.systemActorOf(
        MaintenanceActor.create(
            new MaintenanceActor.Setup(shared, all, links, largeItems, this::raiseLevel)),
        "troupe-maintenance",
        ShardingDispatcher.SELECTOR);
    watchDatabase(ring, all);
    shards.complete(known);
    return system.systemActorOf(
        PlacementActor.create(
            new PlacementActor.Setup(
                self.node(), replicaHost::isReachable, ring, all, replicas, first, this::healthOf)),
        "troupe-placement",
        ShardingDispatcher.SELECTOR);
  }

  /** At level 1 no turn comes: an older leader would not fill this node, nor could it roll back. */
  private RefillTurn refillTurn() {
    return placement().map(now -> RefillTurn.of(self.node(), now)).orElse(RefillTurn.NOT_DECIDED);
  }

  private void watchDatabase(RingClient ring, List<Shard> all) {
    Consumer<Boolean> onLook =
        isRefilledNow -> {
          isRefilled = isRefilledNow;
          boolean isKnown = placement().orElseThrow().refilled().contains(self.node());
          if (isRefilledNow != isKnown && shared.compatibility().level() >= 2) {
            ring.reportRefill(isRefilledNow);
          }
        };
    system.systemActorOf(
        RefillActor.create(new RefillActor.Setup(database, replicaHost, all, onLook)),
        "troupe-refill",
        ShardingDispatcher.IO);
    if (settings.scanBytesPerSecond() > 0) {
      system.systemActorOf(
          ScanActor.create(database, settings), "troupe-scan", ShardingDispatcher.IO);
    }
  }

  /**
   * Only the nodes of the ring group raise the level, and the others follow them. Every node talks
   * to them, while a guest or a new node may not have met an older guest.
   */
  private void raiseLevel() {
    Placement now = Objects.requireNonNull(newest.get());
    if (shared.compatibility().level() < Compatibility.NEWEST
        && now.ringVoters().contains(self.node())) {
      Set<NodeId> nodes = new HashSet<>(now.nodes());
      nodes.addAll(now.ringVoters());
      shared.compatibility().raiseIfUnderstoodBy(nodes);
    }
  }

  private LocalReplica<Command, Query, Reply> open(int number, Placement first, ReplicaLink link) {
    int count = first.table().keys().shards();
    ReplicatedGroup<Command, Query, Reply> description =
        ReplicatedGroup.onDisk(
            NAME + number,
            () ->
                database.machine(
                    number,
                    (opened, durability) ->
                        new ShardMachine(
                            opened,
                            number,
                            count,
                            durability,
                            settings.mostUnwrittenBytes(count),
                            link)),
            new ProtobufCodec<>(Command.parser()),
            new ProtobufCodec<>(Query.parser()),
            new ProtobufCodec<>(Reply.parser()));
    return LocalReplica.open(
        replicaHost,
        description,
        StoreSettings.GROUP_OPTIONS,
        first.nodesOf(number),
        /* areFirstMembers= */ !first.moved().contains(number),
        database.hasState(number));
  }

  /** Returns what tells whether this node keeps its shards busy. */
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
