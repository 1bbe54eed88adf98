package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.hunt.Simulation;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The runs of {@code store-runs.txt}. One run takes seconds, so most are left to the hunt. */
class StoreSimulationTest {
  @TestFactory
  Stream<DynamicTest> the_features_keep_their_promises_together() throws IOException {
    return runsOf("verify");
  }

  @TestFactory
  @Tag("ci")
  Stream<DynamicTest> so_they_do_in_further_runs() throws IOException {
    return runsOf("ci");
  }

  private static Stream<DynamicTest> runsOf(String suite) throws IOException {
    return PlantedBugsTest.rows("/store-runs.txt")
        .filter(it -> it[0].equals(suite))
        .map(it -> DynamicTest.dynamicTest(it[1] + " " + it[2], () -> run(it)));
  }

  private static void run(String[] row) {
    Recipe recipe = Recipe.parse(row[1] + "/horizon=15000/with=" + row[2]);
    Coverage coverage = StoreSimulations.STORE.run(recipe, Optional.empty()).coverage();

    assertThat(Simulation.happened(coverage)).as("%s", recipe).contains(row[3].split(" "));
  }
}
