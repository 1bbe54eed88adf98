package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.OLD_COPIES;
import static io.troupe.simulator.actors.ActorSimulations.OWN_DISKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.hunt.Simulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OldCopySimulationTest {
  private static final int MAX_SEEDS = 50;

  /** Runs seeds until all that is expected has happened. */
  @Test
  @Tag("ci")
  void with_a_witness_no_acknowledged_write_is_lost_in_silence() {
    Coverage coverage = new Coverage();

    for (int seed = 1;
        seed <= MAX_SEEDS && !OLD_COPIES.missing(Simulation.happened(coverage)).isEmpty();
        seed++) {
      coverage.add(OLD_COPIES.run(seed).coverage());
    }

    assertThat(OLD_COPIES.missing(Simulation.happened(coverage))).isEmpty();
  }

  @Test
  void without_an_old_copy_there_is_no_alarm() {
    OWN_DISKS.runSeeds(1, 2);
  }
}
