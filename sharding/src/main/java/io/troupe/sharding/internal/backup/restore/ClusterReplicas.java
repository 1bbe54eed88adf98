package io.troupe.sharding.internal.backup.restore;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.cut.NoAnswer;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The replicas of a running cluster. A step is repeated while its replica's node is reachable, for
 * a limited time. Thread-safe.
 *
 * @param placement gives the newest that this node knows
 */
public record ClusterReplicas(
    LoadTransport transport,
    Supplier<Placement> placement,
    Predicate<NodeId> isReachable,
    Steps steps)
    implements Replicas {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration MAX_WAIT_FOR_REPLICAS = Duration.ofMinutes(1);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

  /** The last records may be durable only when the engine has caught up with its compactions. */
  private static final Duration MAX_PENDING = Duration.ofMinutes(10);

  @Override
  public List<List<NodeId>> memberships(int shard) {
    Placement now = placement.get();
    List<NodeId> next = now.moves().get(shard);
    return next == null ? List.of(now.nodesOf(shard)) : List.of(now.nodesOf(shard), next);
  }

  @Override
  public CompletionStage<?> awaitReplicas() {
    long began = steps.nowNanos();
    return steps.repeat(() ->
        canLoad(placement.get()) || hasPassed(MAX_WAIT_FOR_REPLICAS, began)
            ? CompletableFuture.completedStage(false)
            : steps.pause(POLL));
  }

  /** A node that has just started serves its shards a moment before it reaches the other nodes. */
  private boolean canLoad(Placement now) {
    return now.moves().isEmpty()
        && IntStream.range(0, now.table().keys().shards())
            .mapToObj(now::nodesOf)
            .allMatch(nodes -> 2 * nodes.stream().filter(isReachable).count() > nodes.size());
  }

  @Override
  public CompletionStage<ReplicaStatus> load(NodeId node, int shard, ReplicaLoad step) {
    AtomicLong began = new AtomicLong(steps.nowNanos());
    AtomicLong heard = new AtomicLong(began.get());
    AtomicReference<ReplicaStatus> last = new AtomicReference<>();
    Duration maxPending = step.hasConfirm() ? MAX_PENDING : MAX_SILENCE;
    return steps
        .repeat(() ->
            transport
                .load(node, shard, step)
                .thenCompose(status -> {
                  last.set(status);
                  heard.set(steps.nowNanos());
                  if (status.getIsPacking()) {
                    began.set(steps.nowNanos());
                    return CompletableFuture.completedStage(true);
                  }
                  return goesOn(status, hasPassed(maxPending, began.get()));
                })
                .exceptionallyCompose(failure ->
                    isReachable.test(node) && !hasPassed(MAX_SILENCE, heard.get())
                        ? steps.pause(POLL)
                        : CompletableFuture.failedStage(failure)))
        .thenApply(ended -> Objects.requireNonNull(last.get()));
  }

  private CompletionStage<Boolean> goesOn(ReplicaStatus status, boolean isLate) {
    if (status.getIsPending()) {
      return isLate
          ? CompletableFuture.failedStage(new NoAnswer("has a replica that does not catch up"))
          : steps.pause(POLL);
    }
    return CompletableFuture.completedStage(false);
  }

  private boolean hasPassed(Duration time, long fromNanos) {
    return steps.nowNanos() - fromNanos >= time.toNanos();
  }
}
