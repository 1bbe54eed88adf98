package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.Recipe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Operators who stop the nodes that health names. With {@code -Dsimulation.scenario=..}, that one
 * only.
 */
class StopSimulationTest {
  private static final int MAX_SEEDS = 10;
  private static final String GIVEN = System.getProperty("simulation.scenario", "");

  @Test
  void a_stop_that_is_called_safe_costs_no_group_its_majority() {
    run(3, 1);
  }

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void no_stop_costs_a_majority_for_long() {
    run(Integer.getInteger("simulation.from", 1), Integer.getInteger("simulation.seeds", 300));
  }

  /** Goes on with further seeds until both answers were given. */
  private static void run(int from, int count) {
    if (!GIVEN.isEmpty()) {
      StopSimulation.run(Recipe.parse(GIVEN));
      return;
    }
    Coverage coverage = new Coverage();
    for (int seed = from;
        seed < from + count || (coverage.others().size() < 2 && seed < from + MAX_SEEDS);
        seed++) {
      coverage.add(StopSimulation.run(Recipe.of(seed)).coverage());
    }
    System.out.println("answers: " + coverage.others());
    assertThat(coverage.others()).containsKeys(StopSimulation.YES, StopSimulation.NO);
  }
}
