package io.troupe.simulator.actors;

import io.troupe.simulator.Recipe;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.hunt.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The simulations with real actors, other than the {@link StoreSimulations}. */
public enum ActorSimulations implements Simulation {
  GROUP,
  OWN_DISKS,
  OLD_COPIES,
  REPAIRS,
  STOPS,
  LEAVES,
  REPLICA_FAULTS,
  MISSING_VOLUMES;

  @Override
  public SimulationResult run(Recipe recipe, Optional<Appendable> trace) {
    return world(recipe, trace).run();
  }

  private ActorWorld<?> world(Recipe recipe, Optional<Appendable> trace) {
    long seed = recipe.seed();
    return switch (this) {
      case GROUP -> new ActorSimulation(ActorScenario.draw(recipe), trace);
      case OWN_DISKS -> new ActorSimulation(ActorScenario.draw(recipe).onOwnDisks(), trace);
      case OLD_COPIES -> new OldCopySimulation(recipe, trace);
      case REPAIRS -> new RepairSimulation(new RepairScenario(recipe), trace);
      case STOPS -> new StopSimulation(recipe, trace);
      case LEAVES -> new LeaveTest().leavingAtRandom(seed, trace);
      case REPLICA_FAULTS -> new ReplicaCountTest().interruptedAtRandom(seed, trace);
      case MISSING_VOLUMES -> new BootstrapSimulationTest().withMissingVolumes(seed, trace);
    };
  }

  @Override
  public List<String> missing(Set<String> happened) {
    return Simulation.missing(cases(), happened);
  }

  private Stream<?> cases() {
    return switch (this) {
      case REPAIRS -> Stream.of(RepairCase.values());
      case STOPS -> Stream.of(StopSimulation.YES, StopSimulation.NO);
      case OLD_COPIES -> Stream.of(OldCopySimulation.Case.values());
      case GROUP, OWN_DISKS, LEAVES, REPLICA_FAULTS, MISSING_VOLUMES -> Stream.empty();
    };
  }

  @Override
  public int enoughRuns() {
    return this == REPAIRS ? 300 : 100;
  }
}
