package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.GroupId;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of three nodes shuts down while the third node has lost its disk (L12). */
class StopDuringRepairTest extends StoreSteps {
  private static final String SOON = "troupe.sharding.replace-lost-disk-after = 20s";

  @ParameterizedTest(name = "the leader of the ring group stops: {0}")
  @ValueSource(booleans = {false, true})
  void a_node_stops_when_the_store_has_filled_the_empty_one(boolean leads) {
    loseThirdDisk();
    int leader = world.leader().orElseThrow();
    int stopping = leads ? leader : 1 - leader;

    world.shutDown(stopping);
    world.pass(Duration.ofSeconds(45));
    assertThat(running()).hasSize(3);

    awaitEnd(stopping);
    requireWrites();
  }

  @Test
  @Tag("ci")
  @Given(settings = SOON)
  void a_node_also_waits_while_the_empty_one_receives_the_state() {
    for (int id = 0; id < 4; id++) {
      world.get(
          StateWriter.storeAt(NodeProcess.of(world.all().get(0)))
              .upsertObject("id-" + id, 1, "x".repeat(30_000), ""));
    }
    world.lose(parcel -> parcel.sizeBytes() > 20_000);
    loseThirdDisk();

    world.shutDown(1);
    world.pass(Duration.ofSeconds(40));
    assertThat(running()).hasSize(3);
    assertThat(world.newestMembers(new GroupId("shard-0")).orElseThrow().voters()).hasSize(2);

    world.lose(parcel -> false);
    awaitEnd(1);
    requireWrites();
  }

  @Test
  @Given(settings = "troupe.sharding.leave-timeout = 15s")
  void the_wait_ends_with_the_time_of_the_shutdown() {
    loseThirdDisk();

    world.shutDown(1);
    world.pass(Duration.ofSeconds(14));
    assertThat(running()).hasSize(3);
    world.pass(Duration.ofSeconds(10));
    assertThat(running()).containsExactly(0, 2);
  }

  @Test
  @Tag("ci")
  @OwnWorld
  void no_node_waits_for_a_disk_that_the_store_does_not_fill() {
    run(
        3,
        "troupe.sharding.replace-lost-disk-after = off",
        () -> {
          loseThirdDisk();
          world.shutDown(1);
          world.pass(Duration.ofSeconds(18));
          assertThat(running()).containsExactly(0, 2);
        });
  }

  private void loseThirdDisk() {
    world.kill(2);
    world.node(2).wipe();
    world.node(2).restart();
    world.pass(Duration.ofSeconds(8));
  }
}
