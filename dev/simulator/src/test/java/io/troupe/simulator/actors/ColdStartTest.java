package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The node n2 returns in a new JVM. The table gives it ten or eleven of 31 shards. */
class ColdStartTest {
  private static final Duration STEP = Duration.ofMillis(100);
  private static final Optional<NodeId> COLD = Optional.of(new NodeId("n2"));

  private static void onceReady(Consumer<StoreWorld> test) {
    new StoreWorld(
            3,
            "ring",
            "troupe.sharding.shards = 31",
            place -> Behaviors.ignore(),
            world -> {
              world.all().get(1).crash(Loss.NOTHING);
              world.pass(Duration.ofSeconds(5));
              world.restartCold(1);
              for (int step = 0; step < 100 && !isReady(world); step++) {
                assertThat(ledByColdNode(world)).as("before it is ready").isZero();
                world.pass(STEP);
              }
              assertThat(isReady(world)).isTrue();
              test.accept(world);
            })
        .run();
  }

  private static boolean isReady(StoreWorld world) {
    return StoreNode.get(world.life(1).system()).health().readiness().isYes();
  }

  private static long ledByColdNode(StoreWorld world) {
    return world.shardsAt(2).stream().filter(shard -> shard.leader().equals(COLD)).count();
  }

  @Test
  void a_cold_node_gets_its_shards_back_slowly_at_first_and_all_within_ten_seconds() {
    onceReady(
        world -> {
          List<Long> led = new ArrayList<>();
          for (int step = 0; step < 5; step++) {
            world.pass(Duration.ofSeconds(2));
            led.add(ledByColdNode(world));
          }

          assertThat(led.get(0)).as("of %s", led).isLessThanOrEqualTo(1);
          assertThat(led.get(1)).as("of %s", led).isBetween(1L, 3L);
          assertThat(led.get(2)).as("of %s", led).isBetween(2L, 7L);
          assertThat(world.areLeadersSpread(0)).as("after %s", led).isTrue();
        });
  }

  @Test
  void a_cold_node_takes_over_at_once_from_a_node_that_leaves() {
    onceReady(
        world -> {
          world.shutDown(0);
          world.pass(Duration.ofSeconds(2));

          assertServedByTheTwoThatAreLeft(world);
        });
  }

  @Test
  void a_cold_node_takes_over_at_once_from_a_node_that_dies() {
    onceReady(
        world -> {
          world.all().get(0).crash(Loss.NOTHING);
          world.pass(Duration.ofSeconds(2));

          assertServedByTheTwoThatAreLeft(world);
        });
  }

  private static void assertServedByTheTwoThatAreLeft(StoreWorld world) {
    assertThat(world.shardsAt(2))
        .allSatisfy(shard -> assertThat(shard.leader()).isIn(COLD, Optional.of(new NodeId("n3"))));
    assertThat(ledByColdNode(world)).as("more than its quota").isGreaterThan(2);
  }
}
