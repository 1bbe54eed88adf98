package io.troupe.sharding.internal.entity.daemon;

import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/** The latest {@link Turn} of each worker of one daemon process on this node. Thread-safe. */
final class Turns {
  /** A node that ends takes so long to tell the shards that its workers have stopped. */
  private static final Duration LAST_RELEASE = Duration.ofSeconds(1);

  private final String name;
  private final NodeRun run;
  private final HealthMonitor health;
  private final ShardAccess access;
  private final Predecessors predecessors;
  private final Map<String, Turn> latest = new HashMap<>();

  Turns(ActorSystem<?> system, String name) {
    this.name = name;
    StoreNode store = StoreNode.get(system);
    this.run = store.run();
    this.health = store.health();
    this.access = store.shards();
    this.predecessors = new Predecessors(system, run, store.ring(), health.surveyor());
  }

  /** Adds the waits to the node's health, and the releases to its shutdown. Call it once. */
  void register(ActorSystem<?> system) {
    health.problems().add("the daemon process " + name, this::problems);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseClusterLeave(),
            "troupe-daemon-" + name,
            () -> awaitReleases(system));
  }

  /**
   * Returns a new turn, which follows this node's previous one.
   *
   * @param worker its entity type and id
   */
  synchronized Turn take(String worker) {
    RunnerList runners = new RunnerList(access.placedNow().orElseThrow().of(worker), worker);
    Turn turn = new Turn(runners, predecessors, run.clock());
    Turn previous = latest.put(worker, turn);
    if (previous == null) {
      turn.begin();
    } else {
      previous.released().thenRun(turn::begin);
    }
    return turn;
  }

  private synchronized List<Finding> problems() {
    return latest.values().stream()
        .flatMap(turn -> turn.awaited().stream())
        .distinct()
        .sorted()
        .map(node ->
            FindingCode.WORKERS_WAIT.of(
                "workers of the daemon process %s wait, because node %s may still run them. They start when it has stopped them, has been restarted, or is removed from the Pekko Cluster"
                    .formatted(name, node),
                "if it is gone and no downing provider removes it, down it yourself; without"
                    + " Pekko Cluster, remove it from the store"))
        .toList();
  }

  private synchronized CompletionStage<Done> awaitReleases(ActorSystem<?> system) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    CompletionStage<Void> all =
        CompletableFuture.allOf(
            latest.values().stream()
                .map(turn -> turn.released().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    Runnable finish = () -> done.complete(Done.getInstance());
    all.thenRun(finish);
    run.scheduler().scheduleOnce(LAST_RELEASE, finish, system.executionContext());
    return done;
  }
}
