package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.history.Projector.Projected;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProjectionCheckTest {
  private final ProjectionCheck check =
      new ProjectionCheck(
          Stream.of(
                  "1 - 0 - 1 invoke put entity-0 a",
                  "2 node-1 1 a 1 return done",
                  "3 - 0 - 1 invoke cas entity-0 a b",
                  "4 node-1 2 b 1 return swapped true")
              .map(line -> Note.parse("node-1", 0, line))
              .toList());

  private static Projected event(long sequenceNr, String value) {
    return new Projected(sequenceNr, "entity-0", sequenceNr, value);
  }

  @Test
  void a_projection_of_what_was_answered_passes() {
    List<Projected> all = List.of(event(1, "a"), event(2, "b"));

    assertThat(check.errorsIn(all)).isEmpty();
    assertThat(check.missingIn(all)).isEmpty();
  }

  @Test
  void events_that_are_missing_repeated_or_exchanged_are_found() {
    assertThat(check.missingIn(List.of(event(1, "a")))).hasSize(1);
    assertThat(check.errorsIn(List.of(event(2, "b")))).hasSize(1);
    assertThat(check.errorsIn(List.of(event(1, "a"), event(1, "a")))).hasSize(1);
    assertThat(check.errorsIn(List.of(event(1, "b"), event(2, "a")))).isNotEmpty();
  }
}
