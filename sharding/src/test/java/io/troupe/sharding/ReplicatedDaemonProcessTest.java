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
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers on three nodes, of which one ends without handing anything over. */
@Tag("soak")
class ReplicatedDaemonProcessTest {
  private static final int WORKERS = 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private record Step(int worker, int incarnation, int node, long nanos) {}

  private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
  private final AtomicInteger incarnations = new AtomicInteger();

  @Test
  void the_workers_of_a_node_that_ends_go_on_elsewhere_and_never_run_twice(
      @TempDir Path directory) {
    try (Nodes nodes =
        new Nodes(directory, 3, "pekko.coordinated-shutdown.run-by-actor-system-terminate = off")) {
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
