package io.troupe.simulator.actors;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.RecipeShrinking;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.hunt.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The simulation of the store, and its presets, which draw everything but their workloads. */
public enum StoreSimulations implements Simulation {
  STORE(""),
  ENTITIES("registers"),
  READERS("readers"),
  LATE_TYPES("registers late-types"),
  REPLICA_CHANGES("registers replica-changes"),
  BACKUPS("ledgers backups"),
  BACKUP_CHAINS("registers schedule"),
  PLUGINS("plugins queries outages"),
  STORE_BACKUPS("plugins backups outages"),
  CONNECTIONS("plugins queries tcp"),
  TRANSFERS("transfers leases"),
  PROJECTIONS("projections"),
  VIEWS("views"),
  MENDS("mends"),
  CALLS("calls");

  /** Twice so many runs fit into the hunt's limit for one. */
  private static final int RUNS_TO_SHRINK = 15;

  private final String given;

  StoreSimulations(String given) {
    this.given = given;
  }

  /** Returns the seeds and ingredients of the tests' runs. The first few have all ingredients. */
  public static List<Map.Entry<Long, String>> fixedRuns() throws IOException {
    return PlantedBugsTest.rows("/store-runs.txt")
        .map(it -> Map.entry(Long.valueOf(it[1]), "with=" + it[2].split("/", 2)[0]))
        .toList();
  }

  @Override
  public Recipe recipe(long seed) {
    Set<Ingredient> named =
        Ingredient.named(given.isEmpty() ? List.of() : List.of(given.split(" ")));
    return Recipe.of(seed, EntityScenario.HORIZON_MILLIS)
        .withIngredients(Ingredient.draw(seed, List.copyOf(named)));
  }

  @Override
  public void check(Recipe recipe) {
    StoreScenario.draw(recipe);
  }

  @Override
  public SimulationResult run(Recipe recipe, Optional<Appendable> trace) {
    return LogWatch.run(new StoreSimulation(StoreScenario.draw(recipe), trace));
  }

  @Override
  public SimulationResult run(long seed) {
    try {
      return run(recipe(seed), Optional.empty());
    } catch (InvariantViolation found) {
      RecipeShrinking.Result small =
          RecipeShrinking.shrinkIngredients(
              recipe(seed),
              found,
              it -> StoreScenario.draw(it).faultCount(),
              RUNS_TO_SHRINK,
              this::violationOf);
      throw small.violation().foundBy(SHRUNK + "dev/hunt --repeat store " + small.recipe());
    }
  }

  @Override
  public List<String> missing(Set<String> happened) {
    Object[] further = {
      Sometimes.ABSENT_NODE_REPLACED,
      Sometimes.WIPED_NODE_REPLACED,
      "PacketsDropped",
      "ConnectionsForgotten",
      "Moved"
    };
    Stream<Object[]> cases =
        Stream.of(
            StoreCase.values(),
            TransferCase.values(),
            CallCase.values(),
            BackupCase.values(),
            ProjectionCase.values(),
            MendWorkload.Case.values(),
            OldMessages.Case.values(),
            Readers.CASES.toArray(),
            further);
    return this == STORE ? Simulation.missing(cases.flatMap(Stream::of), happened) : List.of();
  }

  @Override
  public int enoughRuns() {
    return 2_000;
  }

  @Override
  public int shares() {
    return this == STORE ? 36 : 1;
  }
}
