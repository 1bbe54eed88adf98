package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.spi.ProjectionFeed;
import io.troupe.sharding.spi.StoredProjections;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@Steps.Given(nodes = 1, settings = Tellers.SETTINGS)
class MisspeltTypeTest extends StoreSteps {
  @Test
  void a_projection_warns_once_of_a_type_that_is_neither_started_nor_stored() {
    List<String> logged =
        Warnings.of("io.troupe.sharding.internal.node.plugins.projection", soFar -> project());

    assertThat(logged)
        .filteredOn(line -> line.contains("spelling-test"))
        .singleElement()
        .asString()
        .contains("the entity type Teler, which no node has started", "[Teller, Test]");
  }

  private void project() {
    new Tellers().init(world.system(0));
    StateWriter.storeAt(NodeProcess.of(world.all().get(0))).upsertObject("Plain|a", 1, "", "");
    StoredProjections store = new StoredProjections(world.system(0));
    int key = 0;
    for (String type : List.of("Teler", "Teler", "Teller", "Plain")) {
      ProjectionFeed feed = new ProjectionFeed(false, type, 0, 1023, false);
      store.slot("spelling-test", "key-" + key++).claim(Optional.of(feed), () -> false);
    }
    world.pass(Duration.ofSeconds(15));
  }
}
