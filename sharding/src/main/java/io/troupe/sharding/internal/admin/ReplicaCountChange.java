package io.troupe.sharding.internal.admin;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.internal.cluster.health.ReplicaCountCheck;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.cluster.health.Surveyor;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingRecords;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * One job that has the ring group change the number of replicas, and waits until all shards have
 * that number. The moves do not depend on this job.
 */
final class ReplicaCountChange {
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** The job ends if no shard arrives for so long. One large shard may take many minutes. */
  private static final Duration PATIENCE = Duration.ofHours(1);

  /** The job also ends if a node is away for so long, and no shard arrives meanwhile. */
  private static final Duration PATIENCE_WITH_ABSENT = Duration.ofMinutes(1);

  private final RingClient ring;
  private final HealthMonitor health;
  private final ReplicaHost host;
  private final Steps steps;
  private final Job job;
  private final int replicas;

  // Used by one step at a time.
  private RingState newest = RingState.getDefaultInstance();
  private long arrived = -1;
  private long arrivalNanos;
  private long nobodyAwayNanos;

  ReplicaCountChange(StoreNode store, ReplicaHost host, Steps steps, Job job, int replicas) {
    this.ring = store.ring().client();
    this.health = store.health();
    this.host = host;
    this.steps = steps;
    this.job = job;
    this.replicas = replicas;
  }

  CompletionStage<AdminResult<Placement>> run() {
    if (replicas < 1 || replicas > RingRecords.MAX_REPLICAS) {
      throw new IllegalArgumentException(
          "the number must be from 1 to " + RingRecords.MAX_REPLICAS);
    }
    return ring.readState()
        .thenCompose(this::decide)
        .thenCompose(decided -> {
          if (RingRecords.replicas(decided) != replicas) {
            return StepResults.refused(
                "the nodes or the number of replicas have changed meanwhile: see `troupe"
                    + " status`, and ask again");
          }
          job.beginChanges();
          newest = decided;
          return steps.repeat(this::look).thenApply(end -> new AdminResult.Done<>(placement()));
        });
  }

  /** Returns the state after the ring group's decision. A repeat only waits for the moves. */
  private CompletionStage<RingState> decide(RingState before) {
    int from = RingRecords.replicas(before);
    if (from == replicas) {
      return CompletableFuture.completedStage(before);
    }
    return obstacles(RingRecords.placement(before, true))
        .thenCompose(obstacles -> {
          if (!obstacles.isEmpty()) {
            throw new IllegalStateException(String.join("; ", obstacles));
          }
          job.beginChanges();
          return ring.setReplicas(from, replicas);
        });
  }

  private CompletionStage<List<String>> obstacles(Placement now) {
    if (replicas < now.replicas()) {
      return survey(now).thenApply(health::check).thenApply(ReplicaCountCheck::obstaclesToLowering);
    }
    NodeId self = host.self().orElseThrow();
    long held = now.table().replicas().stream().filter(row -> row.contains(self)).count();
    if (held == 0) {
      throw new IllegalStateException(
          "node %s holds no shard, and cannot tell how much room a replica needs: ask one of %s"
              .formatted(self, now.nodesOf(0)));
    }
    return steps
        .blocking(health::storedBytes)
        .thenCompose(bytes ->
            survey(now)
                .thenApply(it -> ReplicaCountCheck.obstaclesToRise(it, replicas, bytes / held)));
  }

  private CompletionStage<Survey> survey(Placement now) {
    return health.surveyor().survey(now, Surveyor.TIMEOUT);
  }

  private Placement placement() {
    return RingRecords.placement(newest, true);
  }

  /** Reports the progress, and completes with whether the job must look again. */
  private CompletionStage<Boolean> look() {
    RingState known = ring.newestState();
    if (known.getVersion() > newest.getVersion()) {
      newest = known;
    }
    Placement now = placement();
    if (now.replicas() != replicas) {
      throw new IllegalStateException("the number was changed to " + now.replicas() + " meanwhile");
    }
    int shards = now.table().keys().shards();
    long done = IntStream.range(0, shards).filter(shard -> hasArrived(now, shard)).count();
    requireProgress(now, done);
    CompletionStage<Boolean> no = CompletableFuture.completedStage(false);
    return job.reportAsync(new Progress("moving shards", done, shards))
        .thenCompose(reported -> done < shards ? no : hasRingItsVoters(now))
        .thenCompose(isComplete -> isComplete ? no : steps.pause(PAUSE));
  }

  private boolean hasArrived(Placement now, int shard) {
    int wanted = Math.min(replicas, now.members().size());
    List<NodeId> nodes = now.nodesOf(shard);
    return nodes.size() == wanted && !now.moves().containsKey(shard);
  }

  /** Nodes that have just joined may not vote in the ring group yet. */
  private CompletionStage<Boolean> hasRingItsVoters(Placement now) {
    Set<NodeId> wanted = Set.copyOf(now.ringVoters());
    return survey(now)
        .thenApply(it -> it.group(Survey.RING).orElseThrow().majorities())
        .thenApply(sets -> sets.stream().map(Set::copyOf).allMatch(wanted::equals));
  }

  private void requireProgress(Placement now, long done) {
    long nowNanos = steps.nowNanos();
    List<NodeId> away = now.nodes().stream().filter(node -> !host.isReachable(node)).toList();
    if (done > arrived || away.isEmpty()) {
      nobodyAwayNanos = nowNanos;
    }
    if (done > arrived) {
      arrived = done;
      arrivalNanos = nowNanos;
    }
    if (nowNanos - nobodyAwayNanos > PATIENCE_WITH_ABSENT.toNanos()) {
      throw new IllegalStateException(
          "the nodes %s are away. The change goes on by itself when they are back or replaced"
              .formatted(away));
    } else if (nowNanos - arrivalNanos > PATIENCE.toNanos()) {
      throw new IllegalStateException(
          "no shard has arrived for an hour. The change goes on by itself");
    }
  }
}
