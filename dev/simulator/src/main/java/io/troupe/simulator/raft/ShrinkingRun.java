package io.troupe.simulator.raft;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.RecipeShrinking;
import io.troupe.simulator.group.SimulationResult;
import java.util.Optional;

/** Runs scenarios, and makes one that fails small before it is reported. */
public final class ShrinkingRun {
  private ShrinkingRun() {}

  /**
   * Runs what {@code recipe} makes on what {@code subject} says.
   *
   * @throws InvariantViolation with the report of the smallest scenario found that violates the
   *     same invariant
   */
  public static SimulationResult run(Recipe recipe, RaftSubject subject) {
    try {
      return RaftSimulation.run(RaftScenario.draw(recipe), subject);
    } catch (InvariantViolation violation) {
      throw violationOf(shrink(recipe, violation, subject), recipe);
    }
  }

  /** Makes {@code recipe}, which ends in {@code violation}, small. */
  static RecipeShrinking.Result shrink(
      Recipe recipe, InvariantViolation violation, RaftSubject subject) {
    int drawn = RaftScenario.draw(Recipe.of(recipe.seed(), recipe.horizonMillis())).faultCount();
    return RecipeShrinking.shrink(
        recipe,
        violation,
        drawn,
        candidate -> {
          try {
            RaftSimulation.run(RaftScenario.draw(candidate), subject);
            return Optional.empty();
          } catch (InvariantViolation found) {
            return Optional.of(found);
          }
        });
  }

  private static InvariantViolation violationOf(RecipeShrinking.Result result, Recipe recipe) {
    return result
        .violation()
        .foundBy(
            String.format(
                "found by scenario %s, shrunk in %d runs from %d faults to %d",
                recipe, result.runs(), result.faultsBefore(), result.faults()));
  }
}
