package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.simulator.Loss;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class LeaderSpreadTest {
  @Test
  void leaders_are_spread_as_the_table_prefers_also_after_a_node_was_away() {
    new StoreWorld(
            3,
            "ring",
            "troupe.sharding.shards = 7",
            place -> Behaviors.ignore(),
            world -> {
              assertSpread(world);

              world.all().get(1).crash(Loss.NOTHING);
              world.pass(Duration.ofSeconds(3));
              world.all().get(1).restart();
              world.pass(Duration.ofSeconds(10));

              assertSpread(world);
            })
        .run();
  }

  private static void assertSpread(StoreWorld world) {
    for (int node = 0; node < 3; node++) {
      assertThat(StoreNode.get(world.life(node).system()).shards().placedNow().orElseThrow().all())
          .hasSize(7)
          .allSatisfy(shard -> assertThat(shard.leader()).contains(shard.preferredLeader()));
    }
  }
}
