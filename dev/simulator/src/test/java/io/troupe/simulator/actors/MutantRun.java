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
  private MutantRun() {}

  /**
   * Returns what a run finds, or an empty string.
   *
   * @param run a simulation, some seeds of one, {@code with=} and ingredients of the store, or a
   *     scenario such as {@code cut=BROKEN_HOLD}, which needs no seed
   */
  public static String violation(String run, long seed) {
    try {
      String scenario = run.substring(run.indexOf('=') + 1);
      switch (run.split("=", -1)[0]) {
        case "cut" -> new CutRulesTest().play(CutRulesTest.Scenario.valueOf(scenario));
        case "restore" -> new RestoreRulesTest().play(RestoreRulesTest.Scenario.valueOf(scenario));
        case "confirmation" ->
            new ConfirmationRulesTest().play(ConfirmationRulesTest.Scenario.valueOf(scenario));
        case "leader-lease" ->
            new LeaderLeaseRulesTest().play(LeaderLeaseRulesTest.Scenario.valueOf(scenario));
        case "entity" -> new EntityRulesTest().play(EntityRulesTest.Scenario.valueOf(scenario));
        case "promise" -> new PromiseRulesTest().play(PromiseRulesTest.Scenario.valueOf(scenario));
        case "replicated-lease" ->
            new ReplicatedLeaseRulesTest()
                .play(ReplicatedLeaseRulesTest.Scenario.valueOf(scenario));
        case "unwritten-changes" -> new UnwrittenChangesTest().play();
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
