package io.troupe.simulator.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Registers under seeds: see {@link Runs} for the system properties. */
class RegisterSimulationTest {
  @Test
  void every_register_is_linearizable_under_every_seed() throws IOException {
    check(15);
  }

  @Test
  @Tag("soak")
  void every_register_is_linearizable_under_many_seeds() throws IOException {
    check(1_000);
  }

  private static void check(long seeds) throws IOException {
    Runs.check(
        seeds,
        (recipe, trace) -> RegisterSimulation.run(recipe, RegisterSubject.REAL, trace),
        List.of(
            "Committed",
            "Rejected",
            "Unknown",
            "ONE_ROUND_TRIP",
            "FINISHED_ITS_OWN",
            "CAS_DONE",
            "CAS_FAILED",
            "DELETED",
            "WRITTEN_ANEW",
            "ERASING",
            "MADE_WAY",
            "ALL_COLLECTED",
            "HISTORY_DECIDED"));
  }

  @Test
  void the_same_seed_gives_the_same_trace_byte_for_byte() {
    StringBuilder first = new StringBuilder();
    StringBuilder second = new StringBuilder();

    RegisterSimulation.run(Runs.recipe(3), RegisterSubject.REAL, Optional.of(first));
    RegisterSimulation.run(Runs.recipe(3), RegisterSubject.REAL, Optional.of(second));

    assertThat(first.length()).isPositive();
    assertThat(second.toString().equals(first.toString())).isTrue();
  }
}
