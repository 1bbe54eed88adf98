package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.NetworkProfile;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Target;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower was away for so long that it needs a snapshot. */
class CatchUpTest extends GroupSteps {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final NetworkProfile FAR_APART =
      new NetworkProfile(0, 0, 0, 0, SECOND / 100, SECOND / 1000, 0, 0, 0);
  private static final long BACK = 3 * SECOND;
  private static final long HORIZON = 5 * SECOND;

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @Tag("full")
  @OwnWorld
  void a_follower_that_needs_a_snapshot_catches_up_while_the_group_is_written_to(int seed) {
    StringBuilder trace = new StringBuilder();
    FaultPlan calm = FaultPlan.calm();
    List<FaultPlan.Timed> away =
        List.of(
            new FaultPlan.Timed(
                SECOND, new NetworkFault.Isolate(Target.node(seed % 3), BACK - SECOND)));

    ActorSimulation.run(
        new ActorScenario(
            Recipe.of(seed),
            3,
            false,
            HORIZON,
            Duration.ofMillis(2).toNanos(),
            ConfigFactory.parseString(
                """
                troupe.client.request-timeout = 2s
                troupe.raft {
                  snapshot-after-bytes = 500
                  retained-bytes = 100
                  max-log-bytes = 4KiB
                  max-inflight-bytes = 8KiB
                  snapshot-chunk-bytes = 1KiB
                }
                """),
            new FaultPlan(FAR_APART, calm.schedule(), calm.disk(), away)),
        trace);

    long lastChunk = lastChunkNanos(trace);
    assertThat(lastChunk).as("when the last chunk was sent").isBetween(BACK, BACK + SECOND);
  }

  @Test
  @Given(
      settings =
          "raft { snapshot-after-bytes = 8KiB, retained-bytes = 1KiB, max-log-bytes = 24KiB,"
              + " snapshot-chunk-bytes = 1KiB }, preferred-leader = n1")
  void a_node_that_was_down_while_the_log_was_compacted_gets_the_snapshot_in_chunks() {
    int commands = 400; // each takes 8 bytes in the snapshot
    world.write("n1");
    world.kill("n3");
    for (int i = 1; i < commands; i++) {
      world.committed(world.group("n1").write("0".repeat(100) + world.nextCommand()));
    }
    for (String node : List.of("n1", "n2")) {
      world.until("compaction", () -> world.status(node).snapshotIndex() > commands / 2);
    }

    world.restart("n3");

    assertThat(world.count("n3")).isEqualTo(commands);
    world.awaitApplied(world.group("n3"), commands);
    assertThat(world.status("n3").snapshotIndex()).isGreaterThan(commands / 2);
  }

  private static long lastChunkNanos(CharSequence trace) {
    return trace
        .toString()
        .lines()
        .filter(line -> line.contains("SendSnapshotChunk"))
        .mapToLong(line -> Long.parseLong(line.substring(5, line.indexOf(','))))
        .max()
        .orElse(0);
  }
}
