package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.VIEWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.actors.ViewSimulation.Case;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views under all faults. */
class ViewSimulationTest {

  /** One run takes seconds, so the others are left to the hunt. */
  private static final int SEED = 4;

  @Test
  void a_view_never_lags_and_equals_the_function_of_the_states() {
    Coverage coverage = VIEWS.run(SEED).coverage();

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
    Coverage coverage = VIEWS.run(1).coverage();

    assertThat(List.of(Case.PAGE_CHECKED, Case.WRITTEN_WITH_OTHER_VERSION))
        .allMatch(it -> coverage.of(it.name()) > 0);
  }

  /** In this run, a leader drops a view just as a leader that has the view takes its place. */
  @Test
  @Tag("ci")
  void a_view_is_built_again_after_a_late_drop_of_a_former_leader() {
    assertThat(VIEWS.run(837_619_157).coverage().of(Case.PAGE_CHECKED.name())).isPositive();
  }
}
