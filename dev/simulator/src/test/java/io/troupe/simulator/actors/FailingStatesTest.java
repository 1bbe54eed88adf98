package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Stores.shards;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * For a while, the state database of no node can write. Logs are short, so that the states count.
 */
class FailingStatesTest {
  private static final String SHORT_LOGS =
      "troupe.sharding.raft { snapshot-after-bytes = 2 KiB, retained-bytes = 0 }";
  private static final int MOST_ATTEMPTS = 100;

  private final Counters counters = new Counters();

  @Test
  void all_shards_serve_again_after_the_disks_of_all_nodes_have_failed() {
    new StoreWorld(3, "ring", SHORT_LOGS, counters::entity, this::failAndGoOn).run();
  }

  private void failAndGoOn(StoreWorld world) {
    assertThat(counters.countAll(world, 0)).isTrue();

    world.all().forEach(node -> node.stateDisk().fail(false, what -> {}));
    repeatUntil(
        "most nodes name their disk", () -> !counters.countAll(world, 0) && failing(world) >= 2);
    world.all().forEach(node -> node.stateDisk().mend());

    repeatUntil("all counters answer", () -> counters.countAll(world, 0));
    world.await("a node names its disk", () -> failing(world) == 0);
    world.pass(Duration.ofSeconds(2));
    for (int node = 0; node < 3; node++) {
      for (String id : Counters.IDS) {
        assertThat((long) eventsHere(world, node, "Test|" + id).getItemsCount())
            .as("the events of %s on node %d", id, node)
            .isEqualTo(counters.counts().get(id));
      }
    }
  }

  private static void repeatUntil(String what, BooleanSupplier attempt) {
    for (int attempts = 1; !attempt.getAsBoolean(); attempts++) {
      assertThat(attempts).as("attempts until " + what).isLessThan(MOST_ATTEMPTS);
    }
  }

  private static long failing(StoreWorld world) {
    return IntStream.range(0, 3)
        .mapToObj(node -> ShardingAdmin.get(world.life(node).system()).health().orElseThrow())
        .filter(
            health ->
                health.problems().stream()
                    .anyMatch(it -> it.startsWith("the disk of this node fails")))
        .count();
  }

  private static Page eventsHere(StoreWorld world, int node, String persistenceId) {
    ReadEvents.Builder all =
        ReadEvents.newBuilder().setPersistenceId(persistenceId).setTo(Long.MAX_VALUE);
    Query query = Query.newBuilder().setEvents(all).build();
    return world.get(shards(world, node).of(persistenceId).readHere(query));
  }
}
