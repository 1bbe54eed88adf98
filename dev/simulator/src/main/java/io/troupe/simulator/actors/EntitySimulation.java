package io.troupe.simulator.actors;

import io.troupe.simulator.group.SimulationResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The simulation of the store with only its registers, for a scenario of your own. */
public final class EntitySimulation extends StoreSimulation {
  private EntitySimulation(ActorScenario scenario, Optional<Appendable> traceSink) {
    super(new StoreScenario(Set.of(Ingredient.REGISTERS), scenario, List.of()), traceSink);
  }

  /**
   * Runs {@code scenario}.
   *
   * @throws InvariantViolation with the run's report
   */
  public static SimulationResult run(ActorScenario scenario) {
    return new EntitySimulation(scenario, Optional.empty()).run();
  }

  /** Runs {@code scenario} and writes its whole trace to {@code sink}. */
  public static SimulationResult run(ActorScenario scenario, Appendable sink) {
    return new EntitySimulation(scenario, Optional.of(sink)).run();
  }
}
