package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Views;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Test;

/** The journal of one replica is damaged, so that the replica stops for good. */
class StoppedReplicaTest extends StoreSteps {
  private final Counters counters = new Counters();

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return counters.entity(place);
  }

  @Test
  void its_node_reaches_the_entities_and_the_data_of_that_shard_on_other_nodes() {
    assertThat(counters.countAll(world, 0)).isTrue();
    ActorNode<?> node = world.all().get(0);
    node.crash(Loss.NOTHING);
    node.disk().corrupt(1);
    world.pass(Duration.ofSeconds(1));
    node.restart();
    world.pass(Duration.ofSeconds(10));
    assertThat(world.life(0).failure().orElseThrow()).contains("group shard-");

    assertThat(counters.countAll(world, 0)).isTrue();
    assertThat(
            world
                .get(Views.get(world.system(0)).entities(StoreWorld.TYPE, 100, Optional.empty()))
                .ids())
        .containsExactlyInAnyOrderElementsOf(Counters.IDS);
    assertThat(String.join("\n", world.problemsAt(1))).contains("n1");
  }
}
