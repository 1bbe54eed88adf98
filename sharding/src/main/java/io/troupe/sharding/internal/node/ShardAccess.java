package io.troupe.sharding.internal.node;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.Pace;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.UsedTypes;
import io.troupe.sharding.internal.base.pekko.RecoveryPermits;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Activity;
import io.troupe.sharding.internal.shard.client.ActorsOfOtherIds;
import io.troupe.sharding.internal.shard.client.BeginRecords;
import io.troupe.sharding.internal.shard.client.HostedEntities;
import io.troupe.sharding.internal.shard.client.PromiseRounds;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.client.ViewBatches;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * This node's access to the shards. The shards are <em>placed</em> once this node knows which node
 * has which, and <em>open</em> once it also waits for no restore and no migration. Thread-safe.
 */
public final class ShardAccess {
  private final Shard.Shared shared;
  private final RestoreGate restoreGate;
  private final MigrationGate migrationGate;
  private final Supplier<List<String>> obstacles;
  private final LargeItems largeItems;
  private final PromiseRounds promises;
  private final ViewBatches viewBatches;
  private final LeaderWork leaderWork;
  private final BackgroundRecoveries recoveries;
  private final HostedEntities hosted = new HostedEntities();
  private final ActorsOfOtherIds actorsOfOtherIds = new ActorsOfOtherIds();
  private final UsedTypes usedTypes = new UsedTypes();
  private final CompletableFuture<Shards> placed = new CompletableFuture<>();
  private final CompletableFuture<Shards> restored = new CompletableFuture<>();
  private final CompletableFuture<Shards> open = new CompletableFuture<>();
  private volatile List<LocalReplica<?, ?, ?>> replicas = List.of();

  /**
   * @param obstacles gives the reasons for which this node is not ready
   */
  ShardAccess(
      ActorSystem<?> system,
      Shard.Shared shared,
      RestoreGate restoreGate,
      MigrationGate migrationGate,
      Supplier<List<String>> obstacles) {
    this.obstacles = obstacles;
    this.migrationGate = migrationGate;
    this.shared = shared;
    this.restoreGate = restoreGate;
    this.largeItems =
        new LargeItems(
            Math.max(shared.settings().uploadBytesInHeap(), shared.settings().maxObjectBytes()));
    this.promises = new PromiseRounds(system, shared, this::placedNow);
    this.viewBatches = new ViewBatches(system, shared, this::placedNow);
    this.leaderWork = new LeaderWork(system, shared);
    this.recoveries =
        new BackgroundRecoveries(
            shared.pace(), new RecoveryPermits(system.classicSystem()), Steps.of(system));
    open().thenAccept(shards -> leaderWork.follow(shards.all()));
  }

  private ShardAccess(ShardAccess real, Shard.Shared shared, CompletionStage<Shards> shards) {
    this.shared = shared;
    this.migrationGate = real.migrationGate;
    this.restoreGate = real.restoreGate;
    this.obstacles = real.obstacles;
    this.largeItems = real.largeItems;
    this.promises = real.promises;
    this.viewBatches = real.viewBatches;
    this.leaderWork = real.leaderWork;
    this.recoveries = real.recoveries;
    shards.thenAccept(known -> {
      placed.complete(known);
      restored.complete(known);
      open.complete(known);
    });
  }

  /** Returns the access for reads that take no id over, which a migration does not keep out. */
  public ShardAccess forReading() {
    return new ShardAccess(this, shared, restored);
  }

  /**
   * Returns the access to other shards, which are open, and send all their requests to one group.
   * Their entities and their activity do not count here, and they get no background work.
   */
  public ShardAccess over(HostedGroup<Command, Query, Reply> group, KeySpace keys) {
    Shard.Shared own = shared.withOwnActivity();
    ReplicaLink link = new ReplicaLink(largeItems, own.offsetClock(), own.clock());
    List<Shard> shards =
        IntStream.range(0, keys.shards())
            .mapToObj(number ->
                new Shard(number, group, List.of(own.self()), link, BeginRecords.NONE, own))
            .toList();
    return new ShardAccess(this, own, CompletableFuture.completedStage(new Shards(keys, shards)));
  }

  void onPlaced(Shards shards, List<LocalReplica<?, ?, ?>> localReplicas) {
    replicas = localReplicas;
    placed.complete(shards);
    restoreGate
        .await(shards.all())
        .thenRun(() -> restored.complete(shards))
        .thenCompose(done -> migrationGate.await(shards))
        .thenRun(() -> open.complete(shards));
  }

  /** Returns the shards once they are open, for reading and writing data. */
  public CompletionStage<Shards> open() {
    return open;
  }

  /** Does the same, but fails if the store stays closed for as long as a request is held. */
  public CompletionStage<Shards> openInTime(Steps steps) {
    return isOpen()
        ? open
        : steps
            .atMost(shared.settings().holdTimeout(), open)
            .thenCompose(_ ->
                isOpen()
                    ? open
                    : CompletableFuture.failedStage(new JournalException.Unavailable(whyClosed())));
  }

  public boolean isOpen() {
    return open.isDone();
  }

  /** Says that the store is closed, why, and what to do. */
  public String whyClosed() {
    String closed = "the store is closed";
    String reasons = String.join("; ", obstacles.get());
    return reasons.startsWith(closed) ? reasons : closed + ": " + reasons;
  }

  /** Returns the shards once they are placed, for operators. */
  public CompletionStage<Shards> placed() {
    return placed;
  }

  /** Returns the shards, or empty as long as they are not placed. */
  public Optional<Shards> placedNow() {
    return Optional.ofNullable(placed.getNow(null));
  }

  /** Returns the sends and timers of the shards that this node leads, so that each counts once. */
  public WaitingDeliveries ledDeliveries() {
    return ledLinks()
        .map(ReplicaLink::reportedDeliveries)
        .reduce(WaitingDeliveries.NONE, WaitingDeliveries::plus);
  }

  /** Returns the calls of each shard that this node leads. */
  public List<StoredCalls> ledCalls() {
    return ledLinks().map(ReplicaLink::calls).toList();
  }

  /** Describes up to three of the oldest of those deliveries, if due for longer than a limit. */
  List<Finding> overdue(long nowMillis, Duration limit) {
    return ledLinks()
        .filter(link -> link.reportedDeliveries().oldestDue() < nowMillis - limit.toMillis())
        .flatMap(link -> link.oldestDelivery().stream())
        .map(oldest -> OverdueReceivers.describe(oldest, limit, placedNow().orElseThrow()))
        .distinct()
        .limit(3)
        .toList();
  }

  private Stream<ReplicaLink> ledLinks() {
    return placedNow().stream()
        .flatMap(shards -> shards.all().stream())
        .filter(shard -> shard.leader().equals(Optional.of(shared.self())))
        .map(Shard::link);
  }

  /** Returns whether all nodes understand a feature. */
  public boolean supports(Feature feature) {
    return shared.compatibility().supports(feature);
  }

  public Pace pace() {
    return shared.pace();
  }

  public BackgroundRecoveries recoveries() {
    return recoveries;
  }

  public LeaderWork leaderWork() {
    return leaderWork;
  }

  /** Returns the gate that keeps the shards closed until a backup is restored. */
  public RestoreGate restoreGate() {
    return restoreGate;
  }

  /** Returns the gate that keeps the shards closed until they have a database's data. */
  public MigrationGate migrationGate() {
    return migrationGate;
  }

  /** Returns this node's replicas of the shards, by number; none before the shards are placed. */
  public List<LocalReplica<?, ?, ?>> replicas() {
    return replicas;
  }

  /** Returns the entities that run here because this node leads their shard. */
  public HostedEntities hosted() {
    return hosted;
  }

  public ActorsOfOtherIds actorsOfOtherIds() {
    return actorsOfOtherIds;
  }

  /** Returns the entity types that this node needs the leaders of shards to have. */
  public UsedTypes usedTypes() {
    return usedTypes;
  }

  /** Returns the counter of this node's writes to shards. */
  public Activity activity() {
    return shared.activity();
  }

  /** Returns the largest command that a shard takes, in bytes. */
  public int maxObjectBytes() {
    return shared.settings().maxObjectBytes();
  }

  /** Returns the largest command with new data that this node sends, in bytes. */
  public int maxWriteBytes() {
    return shared.settings().maxWriteBytes();
  }

  /** Returns the values that this node's replicas keep while they are read in pieces. */
  public LargeItems largeItems() {
    return largeItems;
  }

  /** Returns the way to the promises that the leaders of shards give about offsets. */
  public PromiseRounds promises() {
    return promises;
  }

  /** Returns what reads a view in many shards, with one message to each node. */
  public ViewBatches viewBatches() {
    return viewBatches;
  }
}
