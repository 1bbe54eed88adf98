package io.troupe.bench.events;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Health;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * The program of {@link IdleBenchmark}: all nodes of a store without requests. A request is "STEP
 * SECONDS", and is answered with the CPU time of one node in so many seconds after the step.
 */
final class IdleMain implements ForkedJvm.Program {
  /** The step before a measurement. */
  enum Step {
    NOTHING,
    STOP_A_NODE
  }

  private static final String SYSTEM = "idle";
  private static final Duration FOUNDING = Duration.ofMinutes(4);

  private final Nodes nodes;
  private final List<ActorSystem<Void>> running;
  private final ResourceUse founding;

  private IdleMain(int count, int shards, Path directory) {
    ResourceUse before = ResourceUse.now();
    ClusterSpec spec = new ClusterSpec(directory, FreePorts.take(count));
    String settings =
        """
        pekko.actor.provider = cluster
        pekko.cluster.seed-nodes = %s
        troupe { data-dir = "%s", sharding.shards = %d }
        """
            .formatted(spec.addresses(SYSTEM), directory, shards);
    this.nodes = new Nodes(count, node -> Nodes.start(SYSTEM, spec.ports().get(node), settings));
    this.running = new ArrayList<>(nodes.systems());
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "Idle");
    running.forEach(
        it -> ReplicatedSharding.get(it).init(Entity.of(type, any -> Behaviors.ignore())));
    long endNanos = System.nanoTime() + FOUNDING.toNanos();
    while (!running.stream().allMatch(it -> ShardingAdmin.get(it).readiness().isYes())) {
      if (System.nanoTime() - endNanos > 0) {
        throw new IllegalStateException("the nodes are not ready after " + FOUNDING);
      }
      Waiting.pause(Duration.ofMillis(500).toNanos());
    }
    this.founding = ResourceUse.now().minus(before);
  }

  /** Arguments: the numbers of nodes and of shards. */
  public static void main(String[] arguments) {
    ForkedJvm.shareTheCommonPool();
    int count = Integer.parseInt(arguments[0]);
    int shards = Integer.parseInt(arguments[1]);
    System.exit(ForkedJvm.serve(directory -> new IdleMain(count, shards, directory)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    String[] words = request.split(" ", -1);
    Step step = Step.valueOf(words[0]);
    if (step == Step.STOP_A_NODE) {
      ActorSystem<Void> last = running.remove(running.size() - 1);
      last.terminate();
      last.getWhenTerminated().toCompletableFuture().join();
    }
    ResourceUse used = ResourceUse.during(Double.parseDouble(words[1]));
    Health health = ShardingAdmin.get(running.get(0)).health().orElseThrow();
    if (step == Step.NOTHING && (health.away().size() != 1 || !health.unavailable().isEmpty())) {
      throw new IllegalStateException(
          "the store is not at rest; free the cores, or raise --warmup: " + health.problems());
    }
    return new MeasuredRun(
        Map.of(
            Figure.START_SECONDS, founding.wallNanos() / 1e9,
            Figure.IDLE_PERCENT, 100.0 * used.cpuNanos() / used.wallNanos() / running.size(),
            Figure.COMPILING_PERCENT, used.compilerMillis() * 1e8 / used.wallNanos(),
            Figure.OTHERS_PERCENT, 100 * used.shareOfOthers()),
        health.degraded().size() + " shards lack a replica");
  }

  @Override
  public void close() {
    nodes.close();
  }
}
