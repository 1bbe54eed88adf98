package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.group.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Projections beside the transfers of a {@link TransferSimulation}, under all its faults. */
class ProjectionSimulationTest {
  private static final int SEED = 4;

  private static SimulationResult run(int seed) {
    System.out.println("projections with -Dsimulation.from=" + seed + " -Dsimulation.seeds=1");
    return TransferSimulation.run(TransferScenario.drawWithProjections(seed));
  }

  @Test
  @Tag("ci")
  void each_total_is_the_sum_of_its_events() {
    Coverage coverage = run(SEED).coverage();

    assertThat(ProjectionCase.values())
        .filteredOn(it -> coverage.of(it.name()) == 0)
        .as("never seen")
        .isEmpty();
  }

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void totals_are_right_for_long() {
    int from = Integer.getInteger("simulation.from", 1);
    Coverage coverage = new Coverage();
    for (int seed = from; seed < from + Integer.getInteger("simulation.seeds", 100); seed++) {
      coverage.add(run(seed).coverage());
    }
    System.out.println("sometimes: " + coverage.others());
  }

  /** Fingerprints differ: the checksums of snapshots cover the random ids of Pekko's writers. */
  @Test
  @Tag("soak")
  void the_same_seed_gives_the_same_steps() {
    SimulationResult first = run(SEED);
    SimulationResult second = run(SEED);

    assertThat(second.steps()).isEqualTo(first.steps());
    assertThat(second.coverage().others()).isEqualTo(first.coverage().others());
  }
}
