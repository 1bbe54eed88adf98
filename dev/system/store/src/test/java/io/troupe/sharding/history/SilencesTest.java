package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Node a asks one entity. Two seconds without an answer are a silence. */
class SilencesTest {

  @Test
  void service_is_back_after_the_last_of_silences_that_follow_each_other_closely() {
    Silences silences = answeredAt(List.of("a"), 1, 2, 6, 7, 9, 10, 11, 12, 13, 18);

    assertThat(silences.endAfter(nanos(1))).hasValue(nanos(9));
    assertThat(silences.longestAfter(nanos(1))).isEqualTo(Duration.ofSeconds(5));
    assertThat(silences.longestAfter(nanos(18))).isZero();
  }

  @Test
  void service_is_not_back_before_it_has_lasted() {
    assertThat(answeredAt(List.of("a"), 1, 5, 6).endAfter(nanos(1))).isEmpty();
  }

  @Test
  void a_node_that_never_had_an_answer_is_silent() {
    assertThat(answeredAt(List.of("a"), 1, 2, 3, 4, 5).endAfter(nanos(1))).hasValue(nanos(1));
    assertThat(answeredAt(List.of("a", "b"), 1, 2, 3, 4, 5).endAfter(nanos(1))).isEmpty();
  }

  private static Silences answeredAt(List<String> nodes, int... seconds) {
    List<Note> notes = new ArrayList<>();
    for (int second : seconds) {
      notes.add(new Note(nanos(second), "a", "-", 0, "-", second, "invoke get entity-1"));
      notes.add(new Note(nanos(second), "a", "a", 0, "-", second, "return value"));
    }
    return Silences.of(
        notes, nodes, 1, Duration.ofSeconds(2), 0, nanos(seconds[seconds.length - 1]));
  }

  private static long nanos(int seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
