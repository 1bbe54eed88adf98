package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers on three nodes, of which one ends or is cut off. */
@Tag("soak")
class ReplicatedDaemonProcessTest {
  private static final int WORKERS = 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final String DIES =
      "pekko.coordinated-shutdown.run-by-actor-system-terminate = off\n";

  private record Step(int worker, int incarnation, int node, long nanos) {}

  private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
  private final AtomicInteger incarnations = new AtomicInteger();

  @Test
  void with_quick_takeover_the_workers_of_a_node_that_ends_go_on_at_once_and_never_run_twice(
      @TempDir Path directory) {
    try (Nodes nodes =
        new Nodes(directory, 3, DIES + "troupe.sharding.entities.quick-takeover = [workers]")) {
      for (int node = 0; node < 3; node++) {
        start(nodes, node);
      }
      TestProbe<Object> probe = TestProbe.create(nodes.system(2));
      probe.awaitAssert(
          TIMEOUT,
          () -> assertThat(latest().values()).hasSize(WORKERS).anyMatch(s -> s.node() == 0));

      nodes.stop(0);

      probe.awaitAssert(TIMEOUT, () -> assertThat(latest().values()).noneMatch(s -> s.node() == 0));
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
  @SuppressWarnings("deprecation") // Artery's test mode takes the commands of classic remoting
  void the_workers_of_a_node_that_is_cut_off_wait_until_it_has_stopped_them(
      @TempDir Path directory) {
    try (Nodes nodes =
        new Nodes(
            directory,
            3,
            DIES
                + "pekko.remote.artery.advanced.test-mode = on, troupe.gateway.direct.enabled ="
                + " off")) {
      startAll(nodes);

      throttle(
          nodes,
          org.apache.pekko.remote.transport.ThrottlerTransportAdapter.blackholeThrottleMode());
      requireWaiting(nodes, 0);
      long healed = System.nanoTime();
      throttle(
          nodes,
          org.apache.pekko.remote.transport.ThrottlerTransportAdapter.unthrottledThrottleMode());

      awaitAllRunningSince(nodes, healed);
    }
  }

  @Test
  void the_workers_of_a_node_that_dies_wait_for_its_removal_and_the_margin(
      @TempDir Path directory) {
    try (Nodes nodes = new Nodes(directory, 3, DIES + "pekko.cluster.down-removal-margin = 3s")) {
      startAll(nodes);

      nodes.stop(0);
      requireWaiting(nodes, 0);
      long downed = System.nanoTime();
      Set<Integer> waited = workersOn(0);
      Cluster.get(nodes.system(2)).down(nodes.system(0).address());
      awaitAllRunningSince(nodes, downed);
      assertThat(steps)
          .filteredOn(step -> waited.contains(step.worker()) && step.nanos() > downed)
          .allMatch(step -> step.nanos() - downed >= Duration.ofSeconds(3).toNanos());
    }
  }

  @Test
  void a_restart_or_a_hand_over_needs_no_margin(@TempDir Path directory) {
    try (Nodes nodes = new Nodes(directory, 3, DIES + "pekko.cluster.down-removal-margin = 1h")) {
      startAll(nodes);

      nodes.stop(1);
      long stopped = System.nanoTime();
      nodes.restart(1);
      start(nodes, 1);
      awaitAllRunningSince(nodes, stopped);
      await(
          nodes, () -> assertThat(ShardingAdmin.get(nodes.system(1)).readiness().isYes()).isTrue());

      await(nodes, () -> assertThat(workersOn(0)).isNotEmpty());
      var unused =
          CoordinatedShutdown.get(nodes.system(0)).runAll(CoordinatedShutdown.unknownReason());
      nodes.system(0).getWhenTerminated().toCompletableFuture().join();
      awaitAllRunningSince(nodes, System.nanoTime());
    }
  }

  private void startAll(Nodes nodes) {
    for (int node = 0; node < 3; node++) {
      start(nodes, node);
    }
    await(
        nodes,
        () -> {
          assertThat(latest()).hasSize(WORKERS);
          for (int node = 0; node < 3; node++) {
            assertThat(workersOn(node)).isNotEmpty();
            assertThat(Cluster.get(nodes.system(node)).selfMember().status())
                .isEqualTo(MemberStatus.up());
            assertThat(ShardingAdmin.get(nodes.system(node)).readiness().isYes()).isTrue();
          }
        });
    awaitAllRunningSince(nodes, System.nanoTime());
  }

  private Set<Integer> workersOn(int node) {
    return latest().values().stream()
        .filter(step -> step.node() == node)
        .map(Step::worker)
        .collect(Collectors.toSet());
  }

  /** Health names a wait only after some seconds, in which the shards have got other leaders. */
  private void requireWaiting(Nodes nodes, int node) {
    await(
        nodes,
        () ->
            assertThat(ShardingAdmin.get(nodes.system(2)).health().orElseThrow().problems())
                .anyMatch(line -> line.contains("workers of the daemon process workers wait")));
    assertThat(workersOn(node)).isNotEmpty();
  }

  private void awaitAllRunningSince(Nodes nodes, long nanos) {
    await(nodes, () -> assertThat(latest().values()).allMatch(step -> step.nanos() > nanos));
  }

  private static void await(Nodes nodes, Runnable check) {
    TestProbe.create(nodes.system(2))
        .awaitAssert(
            TIMEOUT,
            () -> {
              check.run();
              return true;
            });
  }

  @SuppressWarnings("deprecation") // Artery's test mode takes the commands of classic remoting
  private static void throttle(
      Nodes nodes, org.apache.pekko.remote.transport.ThrottlerTransportAdapter.ThrottleMode mode) {
    RemoteActorRefProvider provider =
        (RemoteActorRefProvider) ((ExtendedActorSystem) nodes.system(0).classicSystem()).provider();
    for (int other : List.of(1, 2)) {
      var unused =
          provider
              .transport()
              .managementCommand(
                  new org.apache.pekko.remote.transport.ThrottlerTransportAdapter.SetThrottle(
                      nodes.system(other).address(),
                      org.apache.pekko.remote.transport.ThrottlerTransportAdapter.bothDirection(),
                      mode));
    }
  }

  /** Within this test, only a change of leader can start a worker. */
  private void start(Nodes nodes, int node) {
    ReplicatedDaemonProcess.get(nodes.system(node))
        .init(
            String.class,
            "workers",
            WORKERS,
            number -> worker(number, node),
            ShardedDaemonProcessSettings.create(nodes.system(node))
                .withKeepAliveInterval(Duration.ofHours(1)),
            Optional.empty());
  }

  private Behavior<String> worker(int number, int node) {
    return Behaviors.withTimers(
        timers -> {
          int incarnation = incarnations.incrementAndGet();
          timers.startTimerWithFixedDelay("step", Duration.ofMillis(20));
          return Behaviors.receiveMessage(
              step -> {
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
