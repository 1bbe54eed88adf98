package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Entities, shards and the ring under faults. With {@code -Dsimulation.scenario=..}, that one only;
 * {@code -Dsimulation.trace=FILE} writes its trace.
 */
class EntitySimulationTest {
  private static final String GIVEN = System.getProperty("simulation.scenario", "");
  private static final int MIN_SEEDS = 1;
  private static final int SEEDS_OF_CI = 4;
  private static final int MAX_SEEDS = 20;
  private static final int ENOUGH_FOR_RARE_EVENTS = 500;

  private static final List<Sometimes> EXPECTED =
      List.of(
          Sometimes.LEADER_ELECTED,
          Sometimes.PROPOSAL_ACKNOWLEDGED,
          Sometimes.READ_SERVED,
          Sometimes.MEMBERS_COMMITTED,
          Sometimes.CRASHED,
          Sometimes.PARTITIONED,
          Sometimes.MESSAGE_LOST);

  /** Runs seeds until all that is expected has happened. */
  @Test
  void entities_keep_their_promises_under_faults() {
    Coverage coverage = run(1, MIN_SEEDS);

    assumeTrue(GIVEN.isEmpty(), "not everything happens in one scenario");
    for (int seed = MIN_SEEDS + 1;
        seed <= MAX_SEEDS && !Collections.disjoint(coverage.missing(), EXPECTED);
        seed++) {
      coverage.add(run(seed, 1));
    }
    assertThat(coverage.missing()).doesNotContainAnyElementsOf(EXPECTED);
  }

  @Test
  @Tag("ci")
  void entities_keep_their_promises_with_further_seeds() {
    run(MIN_SEEDS + 1, SEEDS_OF_CI - MIN_SEEDS);
  }

  /** {@code -Dsimulation.seeds=..} says how many, {@code -Dsimulation.from=..} where it begins. */
  @Test
  @Tag("soak")
  void entities_keep_their_promises_for_long() {
    int seeds = Integer.getInteger("simulation.seeds", 5_000);
    Coverage coverage = run(Integer.getInteger("simulation.from", 1), seeds);

    System.out.println("sometimes: " + coverage);
    if (seeds >= ENOUGH_FOR_RARE_EVENTS && GIVEN.isEmpty()) {
      assertThat(coverage.missing())
          .doesNotContain(Sometimes.ABSENT_NODE_REPLACED, Sometimes.WIPED_NODE_REPLACED);
    }
  }

  /** Takes the same properties as the other tests, but for the trace. */
  @Test
  @Tag("ci")
  void entities_keep_their_promises_beside_late_types_and_slow_stops() {
    if (!GIVEN.isEmpty()) {
      EntitySimulation.runWithApplicationFaults(EntityScenario.draw(Recipe.parse(GIVEN)));
      return;
    }
    int from = Integer.getInteger("simulation.from", 1);
    for (int seed = from;
        seed < from + Integer.getInteger("simulation.seeds", SEEDS_OF_CI);
        seed++) {
      EntitySimulation.runWithApplicationFaults(scenario(seed));
    }
  }

  /** Takes the same properties, too. Every fourth seed also takes backups, and restores one. */
  @Test
  @Tag("ci")
  void entities_keep_their_promises_while_the_number_of_replicas_changes() {
    if (!GIVEN.isEmpty()) {
      runWithReplicaChanges(Recipe.parse(GIVEN));
      return;
    }
    List<String> expected = List.of(EntitySimulation.RAISED, EntitySimulation.LOWERED);
    Coverage coverage = new Coverage();
    int from = Integer.getInteger("simulation.from", 1);
    int end = from + Integer.getInteger("simulation.seeds", 2);
    for (int seed = from;
        seed < end
            || (seed < from + MAX_SEEDS && !coverage.others().keySet().containsAll(expected));
        seed++) {
      coverage.add(runWithReplicaChanges(Recipe.of(seed, EntityScenario.HORIZON_MILLIS)));
      System.out.println("up to seed " + seed + ": " + coverage.others());
    }
    assertThat(coverage.others().keySet()).containsAll(expected);
  }

  private static Coverage runWithReplicaChanges(Recipe recipe) {
    return EntitySimulation.runWithReplicaChanges(
            EntityScenario.draw(recipe, 5), recipe.seed() % 4 == 0)
        .coverage();
  }

  private static Coverage run(int from, int count) {
    Coverage coverage = new Coverage();
    if (!GIVEN.isEmpty()) {
      return runOne(EntityScenario.draw(Recipe.parse(GIVEN))).coverage();
    }
    for (int seed = from; seed < from + count; seed++) {
      coverage.add(EntitySimulation.run(scenario(seed)).coverage());
    }
    return coverage;
  }

  private static ActorScenario scenario(long seed) {
    return EntityScenario.draw(Recipe.of(seed, EntityScenario.HORIZON_MILLIS));
  }

  private static SimulationResult runOne(ActorScenario scenario) {
    String trace = System.getProperty("simulation.trace", "");
    if (trace.isEmpty()) {
      return EntitySimulation.run(scenario);
    }
    try (Writer sink = Files.newBufferedWriter(Path.of(trace))) {
      return EntitySimulation.run(scenario, sink);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void the_same_seed_gives_the_same_run() {
    SimulationResult first = EntitySimulation.run(scenario(5));
    SimulationResult second = EntitySimulation.run(scenario(5));

    assertThat(second.fingerprint()).isEqualTo(first.fingerprint());
    assertThat(second.steps()).isEqualTo(first.steps());
  }
}
