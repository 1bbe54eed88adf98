package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.Recipe;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Several faults at once, and their repair. With {@code -Dsimulation.scenario=..}, that one only;
 * {@code -Dsimulation.trace=FILE} writes its trace.
 */
class RepairSimulationTest {
  private static final String GIVEN = System.getProperty("simulation.scenario", "");
  private static final int ENOUGH_FOR_RARE_EVENTS = 100;

  /** The first seed loses two disks and damages the third; the second damages crosswise. */
  @Test
  void each_shard_that_is_whole_on_some_node_comes_back() throws IOException {
    Coverage coverage = run(1, 2);

    assumeTrue(GIVEN.isEmpty(), "not everything happens in one scenario");
    assertReached(
        coverage,
        List.of(
            RepairCase.RECOVERED,
            RepairCase.STALE_BEYOND_THE_LOGS,
            RepairCase.DAMAGED_STATE_LEFT_OUT));
  }

  /** Two disks of the ring group are lost before the node that is to join it has any entry. */
  @Test
  @Tag("ci")
  void a_ring_group_that_stopped_in_a_change_of_members_is_recovered() {
    Coverage coverage = RepairSimulation.run(Recipe.of(223)).coverage();

    assertReached(coverage, List.of(RepairCase.RECOVERED));
  }

  /** Two damaged states take turns as the leader, and the third is stale. */
  @Test
  @Tag("ci")
  void health_does_not_advise_to_wait_for_a_shard_that_is_whole_nowhere() {
    assertThatNoException().isThrownBy(() -> RepairSimulation.run(Recipe.of(268)));
  }

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void no_repair_makes_a_fault_worse() throws IOException {
    int seeds = Integer.getInteger("simulation.seeds", 300);
    Coverage coverage = run(Integer.getInteger("simulation.from", 1), seeds);

    System.out.println("sometimes: " + coverage.others());
    if (seeds >= ENOUGH_FOR_RARE_EVENTS && GIVEN.isEmpty()) {
      assertReached(coverage, List.of(RepairCase.values()));
    }
  }

  @Test
  @Tag("soak")
  void the_same_seed_gives_the_same_run() {
    assertThat(RepairSimulation.run(Recipe.of(2)).fingerprint())
        .isEqualTo(RepairSimulation.run(Recipe.of(2)).fingerprint());
  }

  private static void assertReached(Coverage coverage, List<RepairCase> cases) {
    assertThat(cases).filteredOn(each -> coverage.of(each.name()) == 0).as("never seen").isEmpty();
  }

  private static Coverage run(int from, int count) throws IOException {
    if (!GIVEN.isEmpty()) {
      return runGiven(Recipe.parse(GIVEN));
    }
    Coverage coverage = new Coverage();
    LongStream.range(from, from + count)
        .forEach(seed -> coverage.add(RepairSimulation.run(Recipe.of(seed)).coverage()));
    return coverage;
  }

  private static Coverage runGiven(Recipe recipe) throws IOException {
    String trace = System.getProperty("simulation.trace", "");
    if (trace.isEmpty()) {
      return RepairSimulation.run(recipe).coverage();
    }
    try (Writer sink = Files.newBufferedWriter(Path.of(trace))) {
      return RepairSimulation.run(recipe, sink).coverage();
    }
  }
}
