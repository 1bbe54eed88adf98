package io.troupe.simulator.raft;

import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.hunt.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The simulations of the Raft core. */
public enum RaftSimulations implements Simulation {
  RAFT(Recipe.HORIZON_MILLIS),
  LONG_RAFT(12_000);

  private static final Set<Sometimes> ONLY_WITH_ACTORS =
      Set.of(Sometimes.OLD_COPY_NOTICED, Sometimes.ABSENT_NODE_REPLACED);

  private final long horizonMillis;

  RaftSimulations(long horizonMillis) {
    this.horizonMillis = horizonMillis;
  }

  @Override
  public Recipe recipe(long seed) {
    return Recipe.of(seed, horizonMillis);
  }

  @Override
  public SimulationResult run(Recipe recipe, Optional<Appendable> trace) {
    RaftScenario scenario = RaftScenario.draw(recipe);
    return trace
        .map(sink -> RaftSimulation.run(scenario, RaftSubject.REAL, sink))
        .orElseGet(() -> RaftSimulation.run(scenario));
  }

  @Override
  public SimulationResult run(long seed) {
    return ShrinkingRun.run(recipe(seed), RaftSubject.REAL);
  }

  @Override
  public List<String> missing(Set<String> happened) {
    return Simulation.missing(
        Stream.concat(
            Stream.of(Sometimes.values()).filter(it -> !ONLY_WITH_ACTORS.contains(it)),
            Stream.of(LocalEffect.values())),
        happened);
  }

  @Override
  public int enoughRuns() {
    return 5_000;
  }
}
