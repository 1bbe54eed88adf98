package io.troupe.simulator.downing;

import io.troupe.simulator.Recipe;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.hunt.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The simulations of the downing provider. */
public enum DowningSimulations implements Simulation {
  DOWNING;

  /** Being downed, having a singleton, and the six of {@code Quarantines}. */
  private static final int REASONS_TO_END = 8;

  @Override
  public SimulationResult run(Recipe recipe, Optional<Appendable> trace) {
    return DowningSimulation.run(recipe.seed(), trace);
  }

  @Override
  public List<String> missing(Set<String> happened) {
    return happened.size() == REASONS_TO_END
        ? List.of()
        : List.of(
            "%d of the %d reasons to end"
                .formatted(REASONS_TO_END - happened.size(), REASONS_TO_END));
  }

  @Override
  public int enoughRuns() {
    return 10_000;
  }
}
