package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.CONNECTIONS;
import static io.troupe.simulator.actors.ActorSimulations.STORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.troupe.simulator.Coverage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The plugins of the sharded store through long outages. */
class StoreSimulationTest {

  /** One run takes seconds, so the others are left to the hunt. */
  private static final int SEED = 5;

  @Test
  void nothing_is_lost_and_all_goes_on_after_outages() {
    Coverage coverage = STORE.run(SEED).coverage();

    assertReached(
        coverage,
        List.of(
            StoreCase.RECOVERED_FROM_SNAPSHOT,
            StoreCase.RECOVERED_MANY_PAGES,
            StoreCase.RECOVERED_AFTER_DELETING_ALL,
            StoreCase.LARGE_OBJECT_READ,
            StoreCase.EVENT_PROJECTED,
            StoreCase.REQUEST_ARRIVED_LATE));
  }

  @Test
  @Tag("ci")
  void a_paused_node_fills_two_damaged_ones_whose_logs_reach_back_to_its_state() {
    assertThatNoException().isThrownBy(() -> STORE.run(814545144));
  }

  @Test
  @Tag("ci")
  void all_goes_on_after_outages_that_leave_silent_connections() {
    Coverage coverage = new Coverage();
    for (int seed = 1;
        seed <= 6 && !CONNECTIONS.missing(coverage.others().keySet()).isEmpty();
        seed++) {
      coverage.add(CONNECTIONS.run(seed).coverage());
    }

    assertThat(CONNECTIONS.missing(coverage.others().keySet())).isEmpty();
  }

  private static void assertReached(Coverage coverage, List<StoreCase> cases) {
    assertThat(cases).filteredOn(each -> coverage.of(each.name()) == 0).as("never seen").isEmpty();
  }
}
