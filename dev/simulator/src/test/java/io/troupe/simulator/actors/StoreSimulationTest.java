package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.group.SimulationResult;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The plugins of the sharded store through long outages. With {@code -Dsimulation.scenario=..},
 * that one only; {@code -Dsimulation.trace=FILE} writes its trace.
 */
class StoreSimulationTest {
  private static final String GIVEN = System.getProperty("simulation.scenario", "");

  /** One run takes seconds, so the others are left to the soak. */
  private static final int SEED = 5;

  private static final int ENOUGH_FOR_RARE_EVENTS = 50;

  @Test
  void nothing_is_lost_and_all_goes_on_after_outages() throws IOException {
    Coverage coverage = run(SEED, 1);

    assumeTrue(GIVEN.isEmpty(), "not everything happens in one scenario");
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

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void the_store_keeps_its_promises_for_long() throws IOException {
    int seeds = Integer.getInteger("simulation.seeds", 500);
    Coverage coverage = run(Integer.getInteger("simulation.from", 1), seeds);

    System.out.println("sometimes: " + coverage.others());
    if (seeds >= ENOUGH_FOR_RARE_EVENTS && GIVEN.isEmpty()) {
      assertReached(coverage, List.of(StoreCase.values()));
    }
  }

  @Test
  @Tag("soak")
  void the_same_seed_gives_the_same_run() {
    SimulationResult first = StoreSimulation.run(StoreScenario.draw(Recipe.of(1)));
    SimulationResult second = StoreSimulation.run(StoreScenario.draw(Recipe.of(1)));

    assertThat(second.fingerprint()).isEqualTo(first.fingerprint());
    assertThat(second.steps()).isEqualTo(first.steps());
  }

  private static void assertReached(Coverage coverage, List<StoreCase> cases) {
    assertThat(cases).filteredOn(each -> coverage.of(each.name()) == 0).as("never seen").isEmpty();
  }

  private static Coverage run(int from, int count) throws IOException {
    if (!GIVEN.isEmpty()) {
      return runGiven(StoreScenario.draw(Recipe.parse(GIVEN))).coverage();
    }
    Coverage coverage = new Coverage();
    LongStream.range(from, from + count)
        .mapToObj(seed -> StoreSimulation.run(StoreScenario.draw(Recipe.of(seed))))
        .forEach(result -> coverage.add(result.coverage()));
    return coverage;
  }

  private static SimulationResult runGiven(StoreScenario scenario) throws IOException {
    String trace = System.getProperty("simulation.trace", "");
    if (trace.isEmpty()) {
      return StoreSimulation.run(scenario);
    }
    try (Writer sink = Files.newBufferedWriter(Path.of(trace))) {
      return StoreSimulation.run(scenario, sink);
    }
  }
}
