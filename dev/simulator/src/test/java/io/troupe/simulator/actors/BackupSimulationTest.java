package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.group.SimulationResult;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backups under the faults of the other simulations of the store. {@code -Dsimulation.seeds=..}
 * says how many runs the long tests make, {@code -Dsimulation.from=..} where they begin; with
 * {@code -Dsimulation.scenario=..}, each test makes that one only.
 */
class BackupSimulationTest {
  private static final String GIVEN = System.getProperty("simulation.scenario", "");
  private static final int ENOUGH_FOR_RARE_EVENTS = 20;

  @Test
  void every_backup_is_one_moment_and_a_chain_equals_the_state() {
    Coverage coverage = run(1, 1, BackupSimulationTest::underShortFaults);

    assertThat(coverage.of(BackupCase.INCREMENT_CHECKED.name())).isPositive();
  }

  @Test
  @Tag("soak")
  void so_it_is_under_short_faults_while_shards_move() {
    runLong(
        1_000,
        EnumSet.complementOf(EnumSet.of(BackupCase.CHAINS_OVERLAPPED)),
        BackupSimulationTest::underShortFaults);
  }

  @Test
  @Tag("soak")
  void so_it_is_through_long_outages_and_with_wrong_times_of_day() {
    // Few outages are crashes, and those seldom meet a backup.
    runLong(
        100,
        EnumSet.complementOf(
            EnumSet.of(BackupCase.BACKUP_ENDED_WITH_ITS_NODE, BackupCase.CHAINS_OVERLAPPED)),
        recipe -> StoreSimulation.runWithBackups(StoreScenario.draw(recipe)));
  }

  @Test
  @Tag("ci")
  void so_it_is_while_chains_overlap(@TempDir Path directory) {
    Coverage coverage = run(1, 2, recipe -> withSchedule(recipe, directory));

    assertThat(coverage.of(BackupCase.CHAINS_OVERLAPPED.name())).isPositive();
  }

  @Test
  @Tag("soak")
  void so_it_is_in_many_runs_with_overlapping_chains(@TempDir Path directory) {
    runLong(300, EnumSet.allOf(BackupCase.class), recipe -> withSchedule(recipe, directory));
  }

  private static SimulationResult withSchedule(Recipe recipe, Path directory) {
    ActorScenario drawn = EntityScenario.draw(recipe);
    String schedule =
        """
        troupe.sharding.backup {
          target = "%s", interval = 1s, full-interval = 4s, max-rate = 64 KiB
        }
        """
            .formatted(directory.resolve("seed-" + recipe.seed()).toUri());
    return EntitySimulation.runWithBackups(
        new ActorScenario(
            recipe,
            drawn.nodes(),
            drawn.moves(),
            drawn.horizonNanos(),
            drawn.operationIntervalNanos(),
            ConfigFactory.parseString(schedule).withFallback(drawn.settings()),
            drawn.plan()));
  }

  private static SimulationResult underShortFaults(Recipe recipe) {
    return EntitySimulation.runWithBackups(EntityScenario.draw(recipe));
  }

  private static void runLong(
      int usualSeeds, Set<BackupCase> cases, Function<Recipe, SimulationResult> simulation) {
    int seeds = Integer.getInteger("simulation.seeds", usualSeeds);
    Coverage coverage = run(Integer.getInteger("simulation.from", 1), seeds, simulation);

    cases.forEach(each -> System.out.println(each + ": " + coverage.of(each.name())));
    if (seeds >= ENOUGH_FOR_RARE_EVENTS && GIVEN.isEmpty()) {
      assertThat(cases).allMatch(each -> coverage.of(each.name()) > 0);
    }
  }

  private static Coverage run(int from, int count, Function<Recipe, SimulationResult> simulation) {
    List<Recipe> recipes =
        GIVEN.isEmpty()
            ? LongStream.range(from, from + count)
                .mapToObj(seed -> Recipe.of(seed, EntityScenario.HORIZON_MILLIS))
                .toList()
            : List.of(Recipe.parse(GIVEN));
    Coverage coverage = new Coverage();
    recipes.forEach(recipe -> coverage.add(simulation.apply(recipe).coverage()));
    return coverage;
  }
}
