package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.group.SimulationResult;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Transfers by asks with keys, sends and timers, under all faults. With {@code
 * -Dsimulation.scenario=SEED}, that seed only; {@code -Dsimulation.trace=FILE} writes its trace.
 */
class TransferSimulationTest {
  private static final Long GIVEN = Long.getLong("simulation.scenario");

  /** One run takes seconds, so the others are left to the soak. */
  private static final int SEED = 4;

  private static final int ENOUGH_FOR_RARE_EVENTS = 50;

  @Test
  void nothing_takes_effect_twice_or_never() throws IOException {
    Coverage coverage = run(SEED, 1);

    assumeTrue(GIVEN == null, "not everything happens in one scenario");
    assertReached(
        coverage,
        List.of(
            TransferCase.AUTOMATIC_KEY_ANSWERED,
            TransferCase.REPEAT_GOT_FIRST_REPLY,
            TransferCase.TIMER_FIRED,
            TransferCase.TIMER_CANCELLED_ON_ITS_WAY,
            TransferCase.REPEATED_AFTER_RESTORE,
            TransferCase.RESTORED_WAITING_TIMER,
            TransferCase.RESTORED_INTO_OTHER_SHARDS,
            TransferCase.LEASE_HANDED_OVER,
            TransferCase.LEASE_NOT_ERASED,
            TransferCase.ROWS_EXPIRED));
  }

  /** A shard moves away, and the database fails before the deletion of its state is durable. */
  @Test
  @Tag("ci")
  void a_deleted_replica_does_not_come_back_with_a_database_that_is_opened_again()
      throws IOException {
    assertReached(run(3206, 1), List.of(TransferCase.ROWS_EXPIRED));
  }

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void transfers_keep_their_promises_for_long() throws IOException {
    int seeds = Integer.getInteger("simulation.seeds", 300);
    Coverage coverage = run(Integer.getInteger("simulation.from", 1), seeds);

    System.out.println("sometimes: " + coverage.others());
    if (seeds >= ENOUGH_FOR_RARE_EVENTS && GIVEN == null) {
      assertReached(coverage, List.of(TransferCase.values()));
    }
  }

  @Test
  @Tag("soak")
  void the_same_seed_gives_the_same_run() {
    SimulationResult first = TransferSimulation.run(TransferScenario.draw(SEED));
    SimulationResult second = TransferSimulation.run(TransferScenario.draw(SEED));

    assertThat(second.fingerprint()).isEqualTo(first.fingerprint());
    assertThat(second.steps()).isEqualTo(first.steps());
  }

  private static void assertReached(Coverage coverage, List<TransferCase> cases) {
    assertThat(cases).filteredOn(each -> coverage.of(each.name()) == 0).as("never seen").isEmpty();
  }

  private static Coverage run(int from, int count) throws IOException {
    if (GIVEN != null) {
      return runGiven(TransferScenario.draw(GIVEN)).coverage();
    }
    Coverage coverage = new Coverage();
    for (int seed = from; seed < from + count; seed++) {
      coverage.add(TransferSimulation.run(TransferScenario.draw(seed)).coverage());
    }
    return coverage;
  }

  private static SimulationResult runGiven(TransferScenario scenario) throws IOException {
    String trace = System.getProperty("simulation.trace", "");
    if (trace.isEmpty()) {
      return TransferSimulation.run(scenario);
    }
    try (Writer sink = Files.newBufferedWriter(Path.of(trace))) {
      return TransferSimulation.run(scenario, sink);
    }
  }
}
