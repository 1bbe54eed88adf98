package io.troupe.simulator.actors;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.hunt.Simulation;
import io.troupe.simulator.raft.RaftScenario;
import io.troupe.simulator.raft.RaftSimulation;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs scenarios on the code that this class was loaded with. */
public final class MutantRun {
  private static final String CUT = "cut=";
  private static final String RESTORE = "restore=";

  private MutantRun() {}

  /**
   * Returns what a run finds, or an empty string.
   *
   * @param run a simulation, some seeds of one, {@code with=} and ingredients of the store, or
   *     {@code cut=} or {@code restore=} and a scenario, which needs no seed
   */
  public static String violation(String run, long seed) {
    try {
      switch (run) {
        case String it when it.startsWith(CUT) ->
            new CutRulesTest().play(CutRulesTest.Scenario.valueOf(it.substring(CUT.length())));
        case String it when it.startsWith(RESTORE) ->
            new RestoreRulesTest()
                .play(RestoreRulesTest.Scenario.valueOf(it.substring(RESTORE.length())));
        case "deposed-leader" -> BroughtSupportTest.wakeDeposedLeader((int) seed);
        case "raft-members" -> runIf(seed, RaftScenario::moves);
        case "raft-leases" -> runIf(seed, RaftScenario::leases);
        case "raft-local-faults" -> runIf(seed, RaftScenario::hasLocalFaults);
        case "shrunk-entities" -> StoreSimulations.ENTITIES.run(seed);
        default -> {
          Simulation simulation = Simulation.named(run.startsWith("with=") ? "store" : run);
          Recipe drawn = simulation.recipe(seed);
          simulation.run(
              run.startsWith("with=") ? Recipe.parse(drawn + "/" + run) : drawn, Optional.empty());
        }
      }
      return "";
    } catch (InvariantViolation found) {
      return found.getMessage().lines().limit(2).collect(Collectors.joining("\n"));
    }
  }

  private static void runIf(long seed, Predicate<RaftScenario> fits) {
    Optional.of(RaftScenario.draw(seed)).filter(fits).ifPresent(RaftSimulation::run);
  }
}
