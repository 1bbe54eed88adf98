package io.troupe.simulator.downing;

import io.troupe.sharding.internal.cluster.downing.Ending;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.hunt.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The simulations of the downing provider. */
public enum DowningSimulations implements Simulation {
  DOWNING;

  /** Being downed, and those for which a member ends itself. */
  private static final int REASONS_TO_END = 1 + Ending.values().length;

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
