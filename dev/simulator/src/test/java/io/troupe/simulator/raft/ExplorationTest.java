package io.troupe.simulator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.raft.Exploration.Limits;
import io.troupe.simulator.raft.Exploration.Result;
import io.troupe.simulator.raft.Exploration.Start;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small groups, exhaustively. */
@Tag("ci")
class ExplorationTest {
  private static final long MAX_RUNS = 3_000_000;

  @ParameterizedTest
  @CsvSource({"COLD, 4", "LED, 4"})
  void nothing_that_can_happen_within_a_few_events_breaks_an_invariant(Start start, int events) {
    explore(start, events);
  }

  @Tag("soak")
  @ParameterizedTest
  @CsvSource({"COLD, 7", "LED, 8"})
  void nothing_that_can_happen_within_eight_events_breaks_an_invariant(Start start, int events) {
    explore(start, events);
  }

  private static void explore(Start start, int events) {
    Result result =
        Exploration.explore(RaftSubject.REAL, start, new Limits(events, 1, 1, MAX_RUNS));

    System.out.printf(
        "all of %d events after a %s start: %d sequences, %d states%n",
        events, start, result.runs(), result.states());
    assertThat(result.complete()).isTrue();
    assertThat(result.states()).isGreaterThan(500);
  }

  @ParameterizedTest(name = "a replica that {0}")
  @ValueSource(strings = {"forgets its vote", "commits what it sends", "proposes twice"})
  void a_planted_bug_that_needs_few_events_is_found_with_the_fewest(String name) {
    find(name);
  }

  @Tag("soak")
  @ParameterizedTest(name = "a replica that {0}")
  @ValueSource(strings = {"forgets its term", "votes for any log"})
  void a_planted_bug_that_needs_six_events_is_found(String name) {
    find(name);
  }

  private static void find(String name) {
    Mutant mutant = Mutants.named(name);
    InvariantViolation found =
        catchThrowableOfType(
            InvariantViolation.class,
            () -> Exploration.explore(mutant.subject(), Start.LED, new Limits(6, 1, 1, MAX_RUNS)));

    assertThat(found).isNotNull();
    assertThat(mutant.invariants()).contains(found.invariant());
    assertThat(found).hasMessageContaining("LED, then\n");
    System.out.printf("%-40s %d events: %s%n", mutant, found.step(), found.invariant());
  }
}
