package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.junit.jupiter.api.Test;

/** After an outage, callers need not wait behind asks that have timed out long ago. */
class HeldAsksTest extends StoreSteps {
  private static final int SECONDS = 20;
  private static final int ASKS_PER_SECOND = 28;

  private final List<String> handled = new ArrayList<>();

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.receiveMessage(message -> {
      handled.add(message);
      return Behaviors.same();
    });
  }

  @Test
  @Given(settings = "troupe.sharding.entities.drop-timed-out-asks = on")
  void only_the_asks_of_the_last_seconds_run_and_no_other_message_is_lost() {
    outlastOutage();

    assertThat(count("short")).isBetween((long) ASKS_PER_SECOND, 5L * ASKS_PER_SECOND);
    assertThat(count("patient")).isEqualTo(SECONDS);
    assertThat(handled)
        .filteredOn(it -> it.startsWith("told"))
        .isEqualTo(IntStream.range(0, SECONDS).mapToObj(second -> "told " + second).toList());
  }

  @Test
  void all_run_by_default() {
    outlastOutage();

    assertThat(count("short")).isEqualTo(SECONDS * ASKS_PER_SECOND);
  }

  private long count(String message) {
    return handled.stream().filter(message::equals).count();
  }

  private void outlastOutage() {
    EntityRef<String> entity = world.sharding(0).entityRefFor(StoreWorld.TYPE, "a");
    world.lose(parcel -> true);
    world.pass(Duration.ofSeconds(3));
    for (int second = 0; second < SECONDS; second++) {
      entity.tell("told " + second);
      entity.ask(replyTo -> "patient", Duration.ofMinutes(1));
      for (int i = 0; i < ASKS_PER_SECOND; i++) {
        entity.ask(replyTo -> "short", Duration.ofMillis(500));
      }
      world.pass(Duration.ofSeconds(1));
    }
    world.lose(parcel -> false);
    entity.tell("last");
    world.await("the last message has not come", () -> handled.contains("last"));
  }
}
