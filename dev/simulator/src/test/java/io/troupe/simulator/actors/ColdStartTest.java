package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The node n2 returns in a new JVM. The table gives it ten or eleven of 31 shards. */
@Steps.Given(settings = "troupe.sharding.shards = 31")
@Tag("ci")
class ColdStartTest extends StoreSteps {
  private static final Duration STEP = Duration.ofMillis(100);
  private static final Optional<NodeId> COLD = Optional.of(new NodeId("n2"));

  /** Each test begins when n2 is ready. */
  @Override
  void prepare() {
    world.kill(1);
    world.pass(Duration.ofSeconds(5));
    world.restartCold(1);
    for (int step = 0; step < 100 && !isReady(); step++) {
      assertThat(ledByColdNode()).as("before it is ready").isZero();
      world.pass(STEP);
    }
    assertThat(isReady()).isTrue();
  }

  private boolean isReady() {
    return world.store(1).health().readiness().isYes();
  }

  private long ledByColdNode() {
    return world.shardsAt(2).stream().filter(shard -> shard.leader().equals(COLD)).count();
  }

  @Test
  void a_cold_node_gets_its_shards_back_slowly_at_first_and_all_within_ten_seconds() {
    List<Long> led = new ArrayList<>();
    for (int step = 0; step < 5; step++) {
      world.pass(Duration.ofSeconds(2));
      led.add(ledByColdNode());
    }

    assertThat(led.get(0)).as("of %s", led).isLessThanOrEqualTo(1);
    assertThat(led.get(1)).as("of %s", led).isBetween(1L, 3L);
    assertThat(led.get(2)).as("of %s", led).isBetween(2L, 7L);
    assertThat(world.areLeadersSpread(0)).as("after %s", led).isTrue();
  }

  @Test
  void a_cold_node_takes_over_at_once_from_a_node_that_leaves() {
    world.shutDown(0);
    world.pass(Duration.ofSeconds(2));

    assertServedByTheTwoThatAreLeft();
  }

  @Test
  void a_cold_node_takes_over_at_once_from_a_node_that_dies() {
    world.kill(0);
    world.pass(Duration.ofSeconds(2));

    assertServedByTheTwoThatAreLeft();
  }

  private void assertServedByTheTwoThatAreLeft() {
    assertThat(world.shardsAt(2))
        .allSatisfy(shard -> assertThat(shard.leader()).isIn(COLD, Optional.of(new NodeId("n3"))));
    assertThat(ledByColdNode()).as("more than its quota").isGreaterThan(2);
  }
}
