package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.PROJECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Projections beside the transfers of a {@link TransferSimulation}, under all its faults. */
class ProjectionSimulationTest {
  private static final int SEED = 4;

  @Test
  @Tag("ci")
  void each_total_is_the_sum_of_its_events() {
    Coverage coverage = PROJECTIONS.run(SEED).coverage();

    assertThat(ProjectionCase.values())
        .filteredOn(it -> coverage.of(it.name()) == 0)
        .as("never seen")
        .isEmpty();
  }
}
