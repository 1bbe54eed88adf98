package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers on three nodes, of which one ends or is cut off. */
@Tag("soak")
class ReplicatedDaemonProcessTest {
  private static final int WORKERS = 20;
  private static final String SHARDS = "troupe.sharding.shards = 7\n";

  private record Step(int worker, int incarnation, String node, long nanos) {}

  private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
  private final AtomicInteger incarnations = new AtomicInteger();

  @Test
  void with_quick_takeover_the_workers_of_a_node_that_ends_go_on_at_once_and_never_run_twice(
      @TempDir Path directory) {
    try (Rig cluster =
        Rig.of(3, directory)
            .settings(SHARDS + "troupe.sharding.entities.quick-takeover = [workers]")
            .start()) {
      for (String node : cluster.nodes()) {
        start(cluster, node);
      }

      untilAsserted(() ->
          assertThat(latest().values()).hasSize(WORKERS).anyMatch(s -> s.node().equals("node-1")));

      cluster.kill("node-1");

      untilAsserted(() -> assertThat(latest().values()).noneMatch(s -> s.node().equals("node-1")));
    }

    Map<Integer, Step> last = new HashMap<>();
    List<Long> pausesMillis = new ArrayList<>();
    for (Step step : steps) {
      Step before = last.put(step.worker(), step);
      if (before != null && before.incarnation() != step.incarnation()) {
        assertThat(step.incarnation())
            .as("%s after %s", step, before)
            .isGreaterThan(before.incarnation());
        pausesMillis.add((step.nanos() - before.nanos()) / 1_000_000);
      }
    }
    System.out.println("workers paused for these milliseconds when they moved: " + pausesMillis);
  }

  @Test
  void the_workers_of_a_node_that_is_cut_off_wait_until_it_has_stopped_them(
      @TempDir Path directory) {
    ProxiedNetwork.whyUnavailable(3).ifPresent(Assumptions::abort);
    try (Rig cluster = Rig.of(3, directory).settings(SHARDS).withProxies().start()) {
      startAll(cluster);

      cluster.cutOff("node-1");
      requireWaiting(cluster, "node-1");
      long healed = System.nanoTime();
      cluster.heal();

      awaitAllRunningSince(healed);
    }
  }

  @Test
  void the_workers_of_a_node_that_dies_wait_for_its_removal_and_the_margin(
      @TempDir Path directory) {
    try (Rig cluster =
        Rig.of(3, directory).settings(SHARDS + "pekko.cluster.down-removal-margin = 3s").start()) {
      startAll(cluster);

      cluster.kill("node-1");
      requireWaiting(cluster, "node-1");
      long downed = System.nanoTime();
      Set<Integer> waited = workersOn("node-1");
      Cluster.get(cluster.system("node-3")).down(cluster.system("node-1").address());
      awaitAllRunningSince(downed);
      assertThat(steps)
          .filteredOn(step -> waited.contains(step.worker()) && step.nanos() > downed)
          .allMatch(step -> step.nanos() - downed >= Duration.ofSeconds(3).toNanos());
    }
  }

  @Test
  void a_restart_or_a_hand_over_needs_no_margin(@TempDir Path directory) {
    try (Rig cluster =
        Rig.of(3, directory).settings(SHARDS + "pekko.cluster.down-removal-margin = 1h").start()) {
      startAll(cluster);

      cluster.kill("node-2");
      long stopped = System.nanoTime();
      cluster.startUnready("node-2");
      start(cluster, "node-2");
      awaitAllRunningSince(stopped);
      cluster.awaitReady();

      untilAsserted(() -> assertThat(workersOn("node-1")).isNotEmpty());
      var unused =
          CoordinatedShutdown.get(cluster.system("node-1"))
              .runAll(CoordinatedShutdown.unknownReason());
      cluster.system("node-1").getWhenTerminated().toCompletableFuture().join();
      awaitAllRunningSince(System.nanoTime());
    }
  }

  private void startAll(Rig cluster) {
    for (String node : cluster.nodes()) {
      start(cluster, node);
    }
    untilAsserted(() -> {
      assertThat(latest()).hasSize(WORKERS);
      for (String node : cluster.nodes()) {
        assertThat(workersOn(node)).isNotEmpty();
      }
    });
    awaitAllRunningSince(System.nanoTime());
  }

  private Set<Integer> workersOn(String node) {
    return latest().values().stream()
        .filter(step -> step.node().equals(node))
        .map(Step::worker)
        .collect(Collectors.toSet());
  }

  /** Health names a wait only after some seconds, in which the shards have got other leaders. */
  private void requireWaiting(Rig cluster, String node) {
    untilAsserted(() ->
        assertThat(ShardingAdmin.get(cluster.system("node-3")).health().orElseThrow().problems())
            .anyMatch(line -> line.contains("workers of the daemon process workers wait")));
    assertThat(workersOn(node)).isNotEmpty();
  }

  private void awaitAllRunningSince(long nanos) {
    untilAsserted(() -> assertThat(latest().values()).allMatch(step -> step.nanos() > nanos));
  }

  /** Within this test, only a change of leader can start a worker. */
  private void start(Rig cluster, String node) {
    ReplicatedDaemonProcess.get(cluster.system(node))
        .init(
            String.class,
            "workers",
            WORKERS,
            number -> worker(number, node),
            ShardedDaemonProcessSettings.create(cluster.system(node))
                .withKeepAliveInterval(Duration.ofHours(1)),
            Optional.empty());
  }

  private Behavior<String> worker(int number, String node) {
    return Behaviors.withTimers(timers -> {
      int incarnation = incarnations.incrementAndGet();
      timers.startTimerWithFixedDelay("step", Duration.ofMillis(20));
      return Behaviors.receiveMessage(step -> {
        steps.add(new Step(number, incarnation, node, System.nanoTime()));
        return Behaviors.same();
      });
    });
  }

  private Map<Integer, Step> latest() {
    Map<Integer, Step> latest = new HashMap<>();
    steps.forEach(step -> latest.put(step.worker(), step));
    return latest;
  }
}
