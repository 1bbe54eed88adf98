package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.STOPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators who stop the nodes that health names. */
@Tag("ci")
class StopSimulationTest {
  private static final int MAX_SEEDS = 10;

  @Test
  void a_stop_that_is_called_safe_costs_no_group_its_majority() {
    Coverage coverage = new Coverage();
    for (int seed = 3; coverage.others().size() < 2 && seed < 3 + MAX_SEEDS; seed++) {
      coverage.add(STOPS.run(seed).coverage());
    }
    assertThat(coverage.others()).containsKeys(StopSimulation.YES, StopSimulation.NO);
  }

  @Test
  void a_crash_after_a_repeated_replacement_costs_no_group_its_majority() {
    STOPS.run(819245200);
  }
}
