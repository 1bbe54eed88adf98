package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Entities and their view, beside unusual ids and other actors with the same persistence ids. */
class OutsidersTest {
  private static void run(BiConsumer<StoreWorld, Diaries> test) {
    new StoreWorld(
            3,
            "ring",
            "",
            entity -> Behaviors.empty(),
            world -> test.accept(world, new Diaries(world)))
        .run();
  }

  @Test
  void an_id_with_a_bar_gets_its_row_and_goes_on_writing() {
    run(
        (world, diaries) -> {
          diaries.start(false).write("sso|4711", "a");
          diaries.upgrade();

          assertThat(diaries.rows()).isEqualTo(Map.of("sso|4711", "a"));
          assertThat(diaries.write("sso|4711", "b")).isTrue();
          assertThat(diaries.rows()).isEqualTo(Map.of("sso|4711", "ab"));
        });
  }
}
