package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.backup.cut.CutSettings;
import io.troupe.sharding.internal.backup.cut.Cuts;
import io.troupe.sharding.internal.backup.cut.NodeRequests;
import io.troupe.sharding.internal.backup.restore.LoadTransport;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingRecords;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.ring.Finding;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** This node's part in the backups of its cluster. Thread-safe. */
public final class NodeBackups {
  private record Started(Cuts cuts, BackupLock lock, BackupRunner runner) {}

  private final ActorSystem<?> system;
  private final ReplicaHost host;
  private final BackupSettings settings;
  private final CutSettings cutSettings;
  private final LargeItems largeItems;
  private final LongSupplier ids;
  private final Steps steps;
  private final BackupAge age;
  private final CompletableFuture<Started> started = new CompletableFuture<>();

  private volatile @Nullable Schedule schedule;
  private @Nullable NodeRequests requests;
  private @Nullable Cuts cuts;
  private @Nullable LoadTransport loads;
  private @Nullable EntityStops stops;

  /**
   * Reads the settings, and starts nothing.
   *
   * @param ids gives numbers that no node has used before
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is wrong
   */
  public NodeBackups(ActorSystem<?> system, LargeItems largeItems, LongSupplier ids) {
    this.system = system;
    this.host = ReplicaHost.get(system);
    this.settings = BackupSettings.read(system.settings().config());
    this.cutSettings = CutSettings.read(system.settings().config());
    this.largeItems = largeItems;
    this.ids = ids;
    this.steps = Steps.of(system);
    this.age = new BackupAge(host.surroundings());
  }

  /**
   * Call it once.
   *
   * @param ring is asked when the shards can be used
   * @param shards completes when they can be used
   */
  public void start(Supplier<RingClient> ring, CompletionStage<List<Shard>> shards) {
    shards.thenAccept(all -> begin(ring.get(), all)).exceptionally(this::onFailedStart);
  }

  private @Nullable Void onFailedStart(Throwable failure) {
    started.completeExceptionally(failure);
    return null;
  }

  private void begin(RingClient ring, List<Shard> shards) {
    Cuts cuts = cutsOf(shards);
    BackupLock lock = new BackupLock(ring, host, steps);
    long store = ring.newestState().getFoundedMillis();
    SharedDirectory directory =
        new SharedDirectory(
            settings,
            store,
            host,
            requests(),
            () -> RingRecords.placement(ring.newestState(), /* isCurrent= */ true).nodes(),
            steps);
    BackupRunner runner =
        new BackupRunner(
            new BackupRunner.Setup(
                settings,
                store,
                () -> ring.newestState().getAuditKey(),
                cuts,
                lock,
                age,
                directory,
                host.surroundings(),
                ids,
                steps));
    if (isScheduled()) {
      Schedule regular = new Schedule(settings, ring, lock, age, runner, steps);
      regular.start();
      schedule = regular;
    }
    started.complete(new Started(cuts, lock, runner));
    lock.clearIfUnused();
  }

  /**
   * The ring group has another state.
   *
   * @param isCurrent whether it has answered this node since that started
   */
  public void onRingState(RingClient ring, boolean isCurrent) {
    age.update(ring.newestState().getBackups(), isCurrent);
    Optional.ofNullable(started.getNow(null)).ifPresent(now -> now.lock().clearIfUnused());
  }

  /** Returns the way to read all shards at one moment, also those of a store that is closed. */
  public synchronized Cuts cutsOf(List<Shard> shards) {
    if (cuts == null) {
      cuts = new Cuts(system, requests(), shards, cutSettings, largeItems, ids, steps);
    }
    return cuts;
  }

  /** Returns the way to load single replicas, and answers other nodes from the first call on. */
  synchronized LoadTransport loadsOf(List<Shard> shards) {
    if (loads == null) {
      loads = new LoadTransport(requests(), shards, largeItems, ids);
    }
    return loads;
  }

  /** Returns the way to stop entities on all nodes, and answers others from the first call on. */
  synchronized EntityStops stopsOf(ShardAccess access) {
    if (stops == null) {
      stops = new EntityStops(host, access, requests(), steps);
    }
    return stops;
  }

  private synchronized NodeRequests requests() {
    if (requests == null) {
      requests = new NodeRequests(system, ids, steps);
    }
    return requests;
  }

  /** Returns the way to read all shards at one moment, once the shards can be used. */
  public CompletionStage<Cuts> cuts() {
    return started.thenApply(Started::cuts);
  }

  /** Takes a backup, once the shards can be used. */
  public CompletionStage<Backup> take(URI target, boolean isFull, Job job) {
    return started.thenCompose(now -> now.runner().onRequest(target, isFull, job));
  }

  /** Returns whether this node's configuration has a schedule. */
  public boolean isScheduled() {
    return settings.target().isPresent();
  }

  /**
   * Returns the time since the moment that the cluster's last good backup holds; empty if there was
   * none. With a schedule, only backups to its target count. Does not block.
   */
  public Optional<Duration> ageOfLastGood() {
    return age.ofLastGood();
  }

  /** Returns what is wrong with the scheduled backups, for the operator. Does not block. */
  public List<Finding> problems() {
    Schedule regular = schedule;
    return regular == null ? List.of() : regular.problems();
  }
}
