package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.actors.ViewSimulation.Case;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views under all faults. With {@code -Dsimulation.scenario=SEED}, that seed only. */
class ViewSimulationTest {

  private static final Long GIVEN = Long.getLong("simulation.scenario");

  /** One run takes seconds, so the others are left to the soak. */
  private static final int SEED = 4;

  @Test
  void a_view_never_lags_and_equals_the_function_of_the_states() {
    Coverage coverage = run(SEED, 1);

    assumeTrue(GIVEN == null, "not everything happens in one scenario");
    assertThat(
            List.of(
                Case.PAGE_CHECKED,
                Case.WRITTEN_WITH_OTHER_VERSION,
                Case.ENTITY_ERASED,
                Case.VIEW_RESTORED))
        .allMatch(it -> coverage.of(it.name()) > 0);
  }

  /** In this run, pages are read after leaders with the other version have written. */
  @Test
  @Tag("ci")
  void a_page_has_no_row_of_another_version() {
    Coverage coverage = run(1, 1);

    assumeTrue(GIVEN == null, "not everything happens in one scenario");
    assertThat(List.of(Case.PAGE_CHECKED, Case.WRITTEN_WITH_OTHER_VERSION))
        .allMatch(it -> coverage.of(it.name()) > 0);
  }

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void views_keep_their_promises_for_long() {
    Coverage coverage =
        run(Integer.getInteger("simulation.from", 1), Integer.getInteger("simulation.seeds", 300));

    System.out.println("sometimes: " + coverage.others());
    assumeTrue(GIVEN == null, "not everything happens in one scenario");
    assertThat(Case.values())
        .filteredOn(it -> coverage.of(it.name()) == 0)
        .as("never seen")
        .isEmpty();
  }

  private static Coverage run(int from, int count) {
    if (GIVEN != null) {
      return ViewSimulation.run(TransferScenario.draw(GIVEN)).coverage();
    }
    Coverage coverage = new Coverage();
    for (int seed = from; seed < from + count; seed++) {
      coverage.add(ViewSimulation.run(TransferScenario.draw(seed)).coverage());
    }
    return coverage;
  }
}
