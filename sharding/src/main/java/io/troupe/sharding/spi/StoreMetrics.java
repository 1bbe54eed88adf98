package io.troupe.sharding.spi;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.NodeBackups;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.MessageCount;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.views.ViewReads;
import io.troupe.sharding.internal.node.RingView;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.ring.Placement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * The source of a node's metrics: events go to a {@link StoreListener}, and levels are {@linkplain
 * #read read}. While nobody listens or reads, it sends no message and sets no timer. Thread-safe.
 */
public final class StoreMetrics implements Extension {
  private static final ExtensionId<StoreMetrics> ID =
      new ExtensionId<>() {
        @Override
        public StoreMetrics createExtension(ActorSystem<?> system) {
          return new StoreMetrics(system);
        }
      };

  private final ActorSystem<?> system;
  private final NodeRun run;
  private final ShardAccess access;
  private final RingView ring;
  private final NodeBackups backups;
  private final ReplicaHost host;
  private final Measurements measurements;

  /** The last answers of the shards that this node leads. */
  private final Map<Integer, Map<NodeId, Long>> lagByShard = new ConcurrentHashMap<>();

  private final Set<Integer> askedForLag = ConcurrentHashMap.newKeySet();
  private final Set<Integer> askedForLeader = ConcurrentHashMap.newKeySet();

  private StoreMetrics(ActorSystem<?> system) {
    StoreNode store = StoreNode.get(system);
    this.system = system;
    this.run = store.run();
    this.access = store.shards();
    this.ring = store.ring();
    this.backups = BackupModule.backupsOf(system);
    this.host = ReplicaHost.get(system);
    this.measurements = run.measurements();
    host.onSync(measurements::synced);
    access.open().thenAccept(shards -> shards.all().forEach(this::countElections));
  }

  /**
   * Returns the extension of {@code system}, and starts the store on this node if need be.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is missing or wrong
   */
  public static StoreMetrics get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  private void countElections(Shard shard) {
    AtomicLong lastTerm = new AtomicLong();
    shard
        .group()
        .watchLeader(now -> {
          if (now.isOf(run.self()) && lastTerm.getAndSet(now.term()) != now.term()) {
            measurements.elected();
          }
        });
  }

  /** Tells a listener what happens from now on. */
  public void addListener(StoreListener listener) {
    measurements.addListener(listener);
  }

  /** Tells a listener no more. */
  public void removeListener(StoreListener listener) {
    measurements.removeListener(listener);
  }

  /** Returns this node's data directory. */
  public Path dataDirectory() {
    return host.directory("shards").toAbsolutePath().resolveSibling("");
  }

  /** Returns about how many bytes the due compactions of the shards have to write. Reads a file. */
  public long compactionDebtBytes() {
    return StoreNode.get(system).compactionDebtBytes();
  }

  /**
   * Returns this node's levels at once, and asks no other node. Replicas report their lag in the
   * background, so it may be as old as the last call.
   */
  public StoreReading read() {
    Map<Integer, NodeId> leaders = new HashMap<>();
    Map<NodeId, Long> lag = new HashMap<>();
    for (Shard shard : shards()) {
      Optional<NodeId> leader = shard.leader();
      leader.ifPresent(node -> leaders.put(shard.number(), node));
      if (leader.equals(Optional.of(run.self()))) {
        lagOf(shard).forEach((node, entries) -> lag.merge(node, entries, Long::sum));
      } else {
        lagByShard.remove(shard.number());
      }
    }
    Optional<Placement> placement = ring.placement();
    Set<NodeId> unreachable =
        placement.stream()
            .flatMap(now -> now.nodes().stream())
            .filter(node -> !host.isReachable(node))
            .collect(Collectors.toSet());
    WaitingDeliveries led = access.ledDeliveries();
    Set<String> served = Regions.ifStarted(system).map(Regions::servedCalls).orElse(Set.of());
    return new StoreReading(
        placement,
        leaders,
        unreachable,
        lag,
        measurements.entities(),
        measurements.heldMessages(),
        backups.ageOfLastGood(),
        DeliveryLevels.of(led, access.ledCalls(), served, run.currentMillis()));
  }

  /** Returns the failing entities of the shards that this node leads, by type and id. */
  public List<FailingEntity> failingEntities() {
    return measurements.failing().all();
  }

  /** Returns the number of {@link #failingEntities} of each type that has or had any. */
  public Map<String, Integer> failingCounts() {
    return measurements.failing().counts();
  }

  /**
   * Counts the messages to this node's entities for a time. The result completes on an internal
   * thread.
   *
   * @return empty if four counts are under way
   */
  public Optional<CompletionStage<BusyEntities>> countMessages(Duration time) {
    return measurements.beginCount().map(count -> endAfter(time, count));
  }

  private CompletionStage<BusyEntities> endAfter(Duration time, MessageCount count) {
    long startNanos = run.clock().getAsLong();
    return Steps.of(system)
        .pause(time)
        .whenComplete((paused, failure) -> measurements.endCount(count))
        .thenApply(paused -> count.result(run.clock().getAsLong() - startNanos));
  }

  /** Returns this node's latest five jobs, the oldest first. A scheduled backup is none of them. */
  public List<JobSummary> jobs() {
    return run.jobs().summaries();
  }

  /** Returns the list of this node's jobs. */
  public JobList jobList() {
    return run.jobs();
  }

  /** Reads the views that this node's types declare, counting only the shards that it leads. */
  public CompletionStage<List<StoredViews.Summary>> ledViews() {
    Map<String, List<String>> declared =
        Regions.ifStarted(system).map(it -> it.views().typesByView()).orElse(Map.of());
    if (declared.isEmpty() || !access.open().toCompletableFuture().isDone()) {
      return CompletableFuture.completedStage(List.of());
    }
    return Stages.all(
            shards().stream()
                .filter(shard -> shard.leader().equals(Optional.of(run.self())))
                .map(ViewReads::keptBy))
        .thenApply(kept -> StoredViews.summaries(kept, declared));
  }

  private Map<NodeId, Long> lagOf(Shard shard) {
    int number = shard.number();
    if (askedForLag.add(number)) {
      shard
          .group()
          .lag()
          .whenComplete((lag, failure) -> {
            lagByShard.put(number, lag == null ? Map.of() : lag);
            askedForLag.remove(number);
          });
    }
    return lagByShard.getOrDefault(number, Map.of());
  }

  /**
   * Asks the shards that have no replica here who leads them, so that a later {@link #read} knows.
   * That is one read of each such shard, unless the last one is still under way.
   */
  public void findLeaders() {
    for (Shard shard : shards()) {
      if (!shard.isHere() && askedForLeader.add(shard.number())) {
        shard.findLeader().whenComplete((reply, failure) -> askedForLeader.remove(shard.number()));
      }
    }
  }

  private List<Shard> shards() {
    return access.placedNow().map(Shards::all).orElse(List.of());
  }
}
