package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaderSpreadTest extends StoreSteps {
  @Test
  @Given(settings = "troupe.sharding.shards = 7")
  void leaders_are_spread_as_the_table_prefers_also_after_a_node_was_away() {
    assertSpread();

    world.restartAfter(1, Duration.ofSeconds(3));
    world.pass(Duration.ofSeconds(10));

    assertSpread();
  }

  private void assertSpread() {
    for (int node = 0; node < 3; node++) {
      assertThat(world.shardsAt(node))
          .hasSize(7)
          .allSatisfy(shard -> assertThat(shard.leader()).contains(shard.preferredLeader()));
    }
  }
}
