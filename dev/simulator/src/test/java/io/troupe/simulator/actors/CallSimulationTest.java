package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.CALLS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Durable calls under all faults. */
class CallSimulationTest {

  /** One run takes seconds, so the others are left to the hunt. */
  private static final int SEED = 17;

  @Test
  void each_stored_call_has_one_key_and_one_outcome_also_across_erasures_and_a_restore() {
    Coverage coverage = CALLS.run(SEED).coverage();

    assertThat(
            List.of(
                CallCase.RESULT_TAKEN,
                CallCase.CALL_DECLINED,
                CallCase.GIVEN_UP_BY_NAME,
                CallCase.ATTEMPT_TIMED_OUT,
                CallCase.OUTCOME_STASHED,
                CallCase.ASK_COUNTED,
                CallCase.ERASED_BESIDE_CALLS,
                CallCase.RESTORED_CALL_MADE,
                CallCase.CAUSED_AGAIN_AFTER_RESTORE))
        .allMatch(it -> coverage.of(it.name()) > 0);
  }
}
