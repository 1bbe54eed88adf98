package io.troupe.management.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.spi.BusyEntities;
import io.troupe.sharding.spi.FailingEntity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EntityReportsTest {

  @Test
  void the_notes_have_their_golden_form() {
    FailingEntity anna =
        new FailingEntity("Cart", "anna", "Cart|anna", 3, "event", 12, "a bug", 1000);
    BusyEntities busiest =
        new BusyEntities(
            2000, Map.of(3, 9L), List.of(new BusyEntities.Counted("Cart", "anna", 3, 8)), 1);

    assertThat(Path.of("src/test/resources/golden/entity-reports-1.txt"))
        .hasContent(
            line(
                    EntityReports.FAILING_QUESTIONS,
                    new EntityReports.FailingQuestion(7, "Cart", 5, null))
                + line(
                    EntityReports.FAILING,
                    new EntityReports.Failing(7, List.of(3), 1, false, List.of(anna)))
                + line(EntityReports.BUSY_QUESTIONS, new EntityReports.BusyQuestion(8, 2, 5))
                + line(EntityReports.BUSY, new EntityReports.Busy(8, List.of(3), 9, busiest)));
  }

  @Test
  void a_note_ends_when_it_is_full_and_skips_what_fits_into_none() {
    String large = "\u20ac".repeat(5_000);

    assertThat(EntityReports.fitting(List.of("a", large + large, large, large, "b"), 9))
        .containsExactly("a", large);
    assertThat(EntityReports.fitting(List.of("a", "b"), 1)).containsExactly("a");
  }

  private static <T> String line(Topic<T> topic, T note) {
    assertThat(topic.decode(topic.encode(note))).contains(note);
    return topic.name() + " " + topic.encode(note) + "\n";
  }
}
