package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.troupe.sharding.spi.ProjectionFeed;
import io.troupe.sharding.spi.StoredProjections;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class MisspeltTypeTest {
  @Test
  void a_projection_warns_once_of_a_type_that_is_neither_started_nor_stored() {
    Logger logger =
        (Logger) LoggerFactory.getLogger("io.troupe.sharding.internal.plugins.projection");
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    Level before = logger.getLevel();
    logged.start();
    logger.addAppender(logged);
    logger.setLevel(Level.WARN);
    try {
      Tellers.run((world, tellers) -> project(world));
    } finally {
      logger.detachAppender(logged);
      logger.setLevel(before);
    }

    assertThat(logged.list)
        .map(ILoggingEvent::getFormattedMessage)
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
