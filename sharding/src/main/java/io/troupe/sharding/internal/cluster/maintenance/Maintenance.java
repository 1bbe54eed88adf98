package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.database.Repair;
import io.troupe.sharding.internal.shard.database.ScanActor;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** Starts the actors of this package, and connects them with the ring group. Thread-safe. */
public final class Maintenance {
  private final Shard.Shared shared;
  private final ShardDatabase database;
  private final LargeItems largeItems;
  private final Supplier<Optional<Placement>> placement;

  /** Whether a replica here lacked its state at the last check. */
  private volatile boolean lacksState;

  private volatile Supplier<CompletionStage<Long>> passedMillis =
      () -> CompletableFuture.completedStage(0L);

  private volatile @Nullable NodeScrub scrub;

  /**
   * @param placement the newest that this node knows; not empty after {@link #start}
   */
  public Maintenance(
      Shard.Shared shared,
      ShardDatabase database,
      LargeItems largeItems,
      Supplier<Optional<Placement>> placement) {
    this.shared = shared;
    this.database = database;
    this.largeItems = largeItems;
    this.placement = placement;
  }

  /**
   * Call it once. The lists are by shard.
   *
   * @param askOthers see {@link RepairActor.Setup}
   */
  public void start(
      ActorSystem<?> system,
      NodeRun run,
      RingClient ring,
      LeaderWork leaderWork,
      List<Shard> shards,
      List<LocalReplica<?, ?, ?>> replicas,
      Function<Map<Integer, Long>, CompletionStage<Set<Integer>>> askOthers) {
    List<ReplicaLink> links = shards.stream().map(Shard::link).toList();
    scrub =
        new NodeScrub(
            new NodeScrub.Setup(
                shared.self(),
                ReplicaHost.get(system),
                ring,
                database,
                shards,
                replicas,
                system.dispatchers().lookup(ShardingDispatcher.IO)));
    scrub.watchTraces();
    raiseLevel();
    ReplicaHost host = ReplicaHost.get(system);
    SystemActors.start(
        system,
        MaintenanceActor.create(
            new MaintenanceActor.Setup(
                shared,
                shards,
                links,
                largeItems,
                this::raiseLevel,
                leaderWork,
                passedMillis,
                run)),
        "troupe-maintenance",
        ShardingDispatcher.SELECTOR);
    SystemActors.start(
        system,
        RefillActor.create(
            new RefillActor.Setup(
                database, ReplicaHost.get(system), shards, now -> onRefill(ring, now))),
        "troupe-refill",
        ShardingDispatcher.IO);
    Repair repair = new Repair(database, host.surroundings(), shards.size());
    SystemActors.start(
        system,
        RepairActor.create(new RepairActor.Setup(repair, host, shards, askOthers)),
        "troupe-repair",
        ShardingDispatcher.IO);
    if (shared.settings().scanBytesPerSecond() > 0) {
      SystemActors.start(
          system,
          ScanActor.create(database, shared.settings(), shared.pace()),
          "troupe-scan",
          ShardingDispatcher.IO);
    }
  }

  /**
   * Has the keys of events expire only behind the projections. Call it before {@link #start}.
   *
   * @param millis gives a time of day before which the projections have passed all events
   */
  public void expireEventKeysBehind(Supplier<CompletionStage<Long>> millis) {
    passedMillis = millis;
  }

  /** Call it for each new state of the ring group, after {@link #start}. */
  public void onRingState() {
    Objects.requireNonNull(scrub).check();
  }

  /** Returns why erased data stays in this node's files, if it does. */
  public List<Finding> problems() {
    return Optional.ofNullable(scrub).map(NodeScrub::problems).orElse(List.of());
  }

  /** Returns whether this node's state was damaged, and is not complete again yet. */
  public boolean isRefilling() {
    return lacksState || database.isRefilled();
  }

  private void onRefill(RingClient ring, boolean isRefilling) {
    lacksState = isRefilling;
    boolean isReported = placement.get().orElseThrow().refilled().contains(shared.self());
    if (isRefilling != isReported) {
      ring.reportRefill(isRefilling);
    }
  }

  /**
   * Only the nodes of the ring group raise the level, and the others follow them. Every node talks
   * to them, while a guest or a new node may not have met an older guest.
   */
  private void raiseLevel() {
    Placement now = placement.get().orElseThrow();
    if (shared.compatibility().level() < Compatibility.NEWEST
        && now.ringVoters().contains(shared.self())) {
      Set<NodeId> nodes = new HashSet<>(now.nodes());
      nodes.addAll(now.ringVoters());
      shared.compatibility().raiseIfUnderstoodBy(nodes);
    }
  }
}
