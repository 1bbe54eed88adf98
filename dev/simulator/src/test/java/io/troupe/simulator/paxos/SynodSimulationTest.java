package io.troupe.simulator.paxos;

import org.junit.jupiter.api.Test;

/** Whole synods under seeds. */
class SynodSimulationTest {
  @Test
  void every_decision_has_one_value_under_every_seed() {
    PaxosSimulations.SYNOD.check();
  }

  @Test
  void the_same_seed_gives_the_same_trace_byte_for_byte() {
    PaxosSimulations.SYNOD.checkRepeats(3);
  }
}
