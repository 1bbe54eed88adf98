package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Test;

/**
 * For a while, the state database of no node can write. Logs are short, so that the states count.
 */
class FailingStatesTest extends StoreSteps {
  private static final String SHORT_LOGS =
      "troupe.sharding.raft { snapshot-after-bytes = 2 KiB, retained-bytes = 0 }";
  private static final int MOST_ATTEMPTS = 100;

  private final Counters counters = new Counters();

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return counters.entity(place);
  }

  @Test
  @Given(settings = SHORT_LOGS)
  void all_shards_serve_again_after_the_disks_of_all_nodes_have_failed() {
    assertThat(counters.countAll(world, 0)).isTrue();

    world.all().forEach(node -> node.stateDisk().fail(false, what -> {}));
    repeatUntil("most nodes name their disk", () -> !counters.countAll(world, 0) && failing() >= 2);
    world.all().forEach(node -> node.stateDisk().mend());

    repeatUntil("all counters answer", () -> counters.countAll(world, 0));
    world.await("a node names its disk", () -> failing() == 0);
    world.pass(Duration.ofSeconds(2));
    for (int node = 0; node < 3; node++) {
      for (String id : Counters.IDS) {
        assertThat((long) eventsHere(node, "Test|" + id).getItemsCount())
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

  private long failing() {
    return IntStream.range(0, 3)
        .mapToObj(node -> world.admin(node).health().orElseThrow())
        .filter(health ->
            health.problems().stream().anyMatch(it -> it.startsWith("the disk of this node fails")))
        .count();
  }

  private Page eventsHere(int node, String persistenceId) {
    ReadEvents.Builder all =
        ReadEvents.newBuilder().setPersistenceId(persistenceId).setTo(Long.MAX_VALUE);
    Query query = Query.newBuilder().setEvents(all).build();
    return world.get(world.shards(node).of(persistenceId).readHere(query));
  }
}
