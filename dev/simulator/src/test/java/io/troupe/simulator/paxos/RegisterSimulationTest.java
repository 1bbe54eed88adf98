package io.troupe.simulator.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.group.SimulationResult;
import org.junit.jupiter.api.Test;

/** Registers under seeds. */
class RegisterSimulationTest {
  @Test
  void every_register_is_linearizable_under_every_seed() {
    PaxosSimulations.REGISTERS.check();
  }

  /** A member is a quorum of phase 2 alone, and its disk would lose a promise made too early. */
  @Test
  void no_promise_is_forgotten_by_a_second_beginning() {
    SimulationResult result = PaxosSimulations.REGISTERS.run(906860518);

    assertThat(result.coverage().of("ALL_COLLECTED")).isPositive();
  }

  @Test
  void the_same_seed_gives_the_same_trace_byte_for_byte() {
    PaxosSimulations.REGISTERS.checkRepeats(3);
  }
}
