package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoundsTest {
  private final Rounds rounds = new Rounds(15);
  private final List<String> taken = new ArrayList<>();

  /** The rate of a turn is its number, from 1. */
  private Rounds.Measurement<String> disturbedIn(Set<Integer> turns) {
    return entry -> {
      taken.add(entry);
      return MeasuredRun.NONE
          .with(Figure.RATE, taken.size())
          .with(Figure.OTHERS_PERCENT, turns.contains(taken.size()) ? 16 : 15);
    };
  }

  @Test
  void a_disturbed_round_is_repeated_whole_and_none_of_its_turns_counts() throws Exception {
    var turns = rounds.compare(2, List.of("a", "b"), disturbedIn(Set.of(2)));

    assertThat(taken).containsExactly("a", "b", "a", "b", "b", "a");
    assertThat(turns.get("a")).map(run -> run.get(Figure.RATE)).containsExactly(3.0, 6.0);
    assertThat(turns.get("b")).map(run -> run.get(Figure.RATE)).containsExactly(4.0, 5.0);
  }

  @Test
  void a_machine_that_stays_busy_fails_the_run() {
    assertThatThrownBy(() -> rounds.compare(1, List.of("a"), disturbedIn(Set.of(1, 2, 3, 4))))
        .isInstanceOf(RunFailed.class)
        .hasMessageContaining("--max-others");
    assertThat(taken).hasSize(Rounds.MAX_ATTEMPTS);
  }
}
