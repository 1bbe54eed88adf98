package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The third node has missed 8 MB, and returns behind a link of 20 Mbit/s. */
@Tag("full")
class NarrowLinkTest extends StoreSteps {
  private static final int STATES = 200;
  private static final int STATE_BYTES = 40_000;
  private static final long MISSED_BYTES = STATES * STATE_BYTES;
  private static final long BYTES_PER_SECOND = 2_500_000;
  private static final String SETTINGS =
      """
      troupe.sharding.shards = 11
      troupe.sharding.raft { snapshot-after-bytes = %s, retained-bytes = 1KiB, max-log-bytes = 256MiB }
      """;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @OwnWorld
  void a_copy_fills_the_link_and_nothing_waits_long_behind_it(boolean needsSnapshots) {
    run(
        3,
        SETTINGS.formatted(needsSnapshots ? "64KiB" : "64MiB"),
        () -> {
          awaitHolders(3);
          world.kill(2);
          world.pass(Duration.ofSeconds(40)); // so that no log is kept for it
          for (int state = 0; state < STATES; state++) {
            write(0, "missed-" + state, STATE_BYTES);
          }
          world.pass(Duration.ofSeconds(10));
          List<GroupStatus> missed = statuses(0);
          assertThat(missed).allMatch(shard -> (shard.snapshotIndex() > 0) == needsSnapshots);

          NarrowLink link = world.narrow(2, BYTES_PER_SECOND);
          world.node(2).restart();
          world.runAll();
          world.await("no copy begins", () -> link.carriedBytes() > STATE_BYTES);
          long began = world.time().nowNanos();
          long slowestNanos = 0;
          for (int call = 0; !hasAll(statuses(2), missed); call++) {
            assertThat(call).as("calls until the node is filled").isLessThan(1_000);
            long asked = world.time().nowNanos();
            write(2, "new-" + call, 10);
            slowestNanos = Math.max(slowestNanos, world.time().nowNanos() - asked);
          }

          assertThat(link.mostQueuedBytes()).isLessThan(BYTES_PER_SECOND / 4);
          assertThat(Duration.ofNanos(slowestNanos)).isLessThan(Duration.ofSeconds(1));
          // The leaders that took over from the node send their logs behind the snapshots, too.
          assertThat((double) link.carriedBytes() / MISSED_BYTES)
              .isBetween(1.0, needsSnapshots ? 1.4 : 1.1);
          assertThat((world.time().nowNanos() - began) / 1e9)
              .isLessThan(1.25 * link.carriedBytes() / BYTES_PER_SECOND);
        });
  }

  private void write(int node, String id, int bytes) {
    NodeProcess client = NodeProcess.of(world.all().get(node));
    world.get(StateWriter.storeAt(client).upsertObject(id, 1, "x".repeat(bytes), ""));
  }

  private List<GroupStatus> statuses(int node) {
    return world.store(node).shards().replicas().stream()
        .map(replica -> world.get(replica.group().status()))
        .toList();
  }

  private static boolean hasAll(List<GroupStatus> own, List<GroupStatus> missed) {
    return IntStream.range(0, missed.size())
        .allMatch(shard -> own.get(shard).commitIndex() >= missed.get(shard).commitIndex());
  }
}
