package io.troupe.simulator.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whole synods under seeds. */
class SynodSimulationTest {
  @Test
  void every_decision_has_one_value_under_every_seed() {
    PaxosSimulations.SYNOD.check();
  }

  @Test
  void the_same_seed_gives_the_same_trace_byte_for_byte() {
    StringBuilder first = new StringBuilder();
    StringBuilder second = new StringBuilder();

    SynodSimulation.run(PaxosSimulations.SYNOD.recipe(3), SynodSubject.REAL, Optional.of(first));
    SynodSimulation.run(PaxosSimulations.SYNOD.recipe(3), SynodSubject.REAL, Optional.of(second));

    assertThat(first.length()).isPositive();
    assertThat(second.toString().equals(first.toString())).isTrue();
  }
}
