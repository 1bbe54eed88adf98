package io.troupe.bench.size;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Gives an operator's commands to a node of Troupe, and waits for their ends. */
final class Operator {
  private static final Duration MAX_WAIT = Duration.ofHours(1);
  private static final Duration LOOK = Duration.ofMillis(50);

  private final ActorSystem<?> system;
  private final ShardingAdmin admin;

  Operator(ActorSystem<?> system) {
    this.system = system;
    this.admin = ShardingAdmin.get(system);
  }

  void awaitWhole() {
    await(() ->
        admin.readiness().isYes()
            && admin
                .health()
                .filter(it ->
                    it.away().isEmpty() && it.unavailable().isEmpty() && it.degraded().isEmpty())
                .filter(it ->
                    it.findings().stream()
                        .noneMatch(one -> one.code().matches("(replicas|copies)-.*")))
                .isPresent());
  }

  void awaitCompactions() {
    await(() -> StoreMetrics.get(system).compactionDebtBytes() == 0);
  }

  /** The command is refused until the other nodes have joined. */
  void grow() {
    await(() -> isDone(admin.setReplicas(ClusterSpec.NODES, _ -> {})));
  }

  /** The command is refused until the node has shown its empty disk. */
  void replace(String node) {
    await(() -> isDone(admin.replace(new NodeId(node))));
  }

  void backUp(URI target) {
    requireDone(admin.backup(target, /* full= */ true, _ -> {}));
  }

  void restore(URI source) {
    requireDone(admin.restore(source, _ -> {}));
  }

  private static void requireDone(CompletionStage<? extends AdminResult<?>> job) {
    if (!isDone(job)) {
      throw new IllegalStateException("a job has ended with " + job.toCompletableFuture().join());
    }
  }

  private static boolean isDone(CompletionStage<? extends AdminResult<?>> job) {
    return job.toCompletableFuture().join() instanceof AdminResult.Done;
  }

  private void await(BooleanSupplier isReached) {
    for (long began = System.nanoTime(); !isReached.getAsBoolean(); Waiting.pause(LOOK.toNanos())) {
      if (System.nanoTime() - began > MAX_WAIT.toNanos()) {
        throw new IllegalStateException("the store does not get on: " + admin.health());
      }
    }
  }
}
