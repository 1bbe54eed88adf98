package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.actors.MendSimulation.Case;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mends under all faults. With {@code -Dsimulation.scenario=SEED}, that seed only. */
class MendSimulationTest {
  private static final Long GIVEN = Long.getLong("simulation.scenario");

  @Test
  @Tag("ci")
  void a_mend_is_whole_or_absent_on_all_replicas_and_in_each_later_backup() {
    Coverage coverage = run(4, 1);

    assumeTrue(GIVEN == null, "not everything happens in one scenario");
    assertThat(List.of(Case.SNAPSHOTS_DROPPED, Case.MENDED_TO_EVENT, Case.MEND_FOUND_IN_BACKUP))
        .allMatch(it -> coverage.of(it.name()) > 0);
  }

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void mends_keep_their_promises_for_long() {
    Coverage coverage =
        run(Integer.getInteger("simulation.from", 1), Integer.getInteger("simulation.seeds", 200));

    assumeTrue(GIVEN == null, "not everything happens in one scenario");
    assertThat(Case.values())
        .filteredOn(it -> coverage.of(it.name()) == 0)
        .as("never seen")
        .isEmpty();
  }

  private static Coverage run(int from, int count) {
    Coverage coverage = new Coverage();
    (GIVEN == null ? LongStream.range(from, from + (long) count) : LongStream.of(GIVEN))
        .forEach(
            seed -> {
              System.out.println("seed " + seed);
              coverage.add(MendSimulation.run(TransferScenario.draw(seed)).coverage());
            });
    System.out.println("sometimes: " + coverage.others());
    return coverage;
  }
}
