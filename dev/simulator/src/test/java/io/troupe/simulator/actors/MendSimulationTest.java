package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.MENDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.actors.MendSimulation.Case;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mends under all faults. */
class MendSimulationTest {
  private static final int FIRST_SEED = 4;
  private static final int MAX_SEEDS = 10;

  @Test
  @Tag("ci")
  void a_mend_is_whole_or_absent_on_all_replicas_and_in_each_later_backup() {
    Set<Case> unseen =
        EnumSet.of(
            Case.SNAPSHOTS_DROPPED,
            Case.MENDED_TO_EVENT,
            Case.MEND_FOUND_IN_BACKUP,
            Case.BUSY_ENTITY_MENDED,
            Case.HOLD_OUTLIVED_ITS_NODE);

    for (int seed = FIRST_SEED; !unseen.isEmpty() && seed < FIRST_SEED + MAX_SEEDS; seed++) {
      Coverage coverage = MENDS.run(seed).coverage();
      unseen.removeIf(it -> coverage.of(it.name()) > 0);
    }

    assertThat(unseen).isEmpty();
  }
}
