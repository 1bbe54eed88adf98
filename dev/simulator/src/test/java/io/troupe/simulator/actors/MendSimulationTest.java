package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.MENDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.actors.MendSimulation.Case;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mends under all faults. */
class MendSimulationTest {

  @Test
  @Tag("ci")
  void a_mend_is_whole_or_absent_on_all_replicas_and_in_each_later_backup() {
    Coverage coverage = MENDS.run(4).coverage();

    assertThat(
            List.of(
                Case.SNAPSHOTS_DROPPED,
                Case.MENDED_TO_EVENT,
                Case.MEND_FOUND_IN_BACKUP,
                Case.BUSY_ENTITY_MENDED,
                Case.HOLD_OUTLIVED_ITS_NODE))
        .allMatch(it -> coverage.of(it.name()) > 0);
  }
}
