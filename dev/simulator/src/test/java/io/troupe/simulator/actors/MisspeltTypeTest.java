package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.spi.ProjectionFeed;
import io.troupe.sharding.spi.StoredProjections;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MisspeltTypeTest {
  @Test
  void a_projection_warns_once_of_a_type_that_is_neither_started_nor_stored() {
    List<String> logged =
        Warnings.of(
            "io.troupe.sharding.internal.plugins.projection",
            soFar -> Tellers.run((world, tellers) -> project(world)));

    assertThat(logged)
        .filteredOn(line -> line.contains("spelling-test"))
        .singleElement()
        .asString()
        .contains("the entity type Teler, which no node has started", "[Teller, Test]");
  }

  private static void project(StoreWorld world) {
    StateWriter.storeAt(NodeProcess.of(world.all().get(0))).upsertObject("Plain|a", 1, "", "");
    StoredProjections store = new StoredProjections(world.life(0).system());
    int key = 0;
    for (String type : List.of("Teler", "Teler", "Teller", "Plain")) {
      ProjectionFeed feed = new ProjectionFeed(false, type, 0, 1023, false);
      store.slot("spelling-test", "key-" + key++).claim(Optional.of(feed), () -> false);
    }
    world.pass(Duration.ofSeconds(15));
  }
}
