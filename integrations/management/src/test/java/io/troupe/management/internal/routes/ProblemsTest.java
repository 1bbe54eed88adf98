package io.troupe.management.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProblemsTest {
  @Test
  void each_problem_of_the_store_of_readiness_and_of_the_figures_has_one_line() {
    HealthAnswer notReady = new HealthAnswer(false, List.of("b is away", "it is stopping"));

    Finding away = new Finding("node-down", Finding.Severity.WARNING, List.of(), "b is away", "");

    assertThat(new Problems(1, 1_200, 2).with(List.of(away), notReady))
        .map(Finding::line)
        .containsExactly(
            "b is away",
            "not ready: it is stopping",
            "Workers of projections that fail: 2. See `troupe projection list`");
    assertThat(Problems.NONE.with(List.of(), new HealthAnswer(true, List.of()))).isEmpty();
  }

  @Test
  void failed_asks_are_named_but_do_not_hold_up_a_script_that_waits_for_the_end_of_all_problems() {
    Problems failedAsks = new Problems(1, 1_200, 0);

    assertThat(failedAsks.recent())
        .containsExactly(
            "In the last 5 minutes, 1 ask timed out or got interrupted, and an overload refused"
                + " 1,200 asks.");
    assertThat(failedAsks.with(List.of(), new HealthAnswer(true, List.of()))).isEmpty();
    assertThat(Problems.NONE.recent()).isEmpty();
  }
}
