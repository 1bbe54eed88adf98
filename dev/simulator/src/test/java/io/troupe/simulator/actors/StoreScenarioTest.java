package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Recipe;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoreScenarioTest {
  @Test
  void a_run_that_names_no_workload_gets_the_ledgers() {
    assertThat(ingredientsOf("tcp")).contains(Ingredient.LEDGERS);
    assertThat(ingredientsOf("late-types,queries")).contains(Ingredient.LEDGERS);
  }

  @Test
  void a_run_that_names_a_workload_gets_no_other() {
    assertThat(ingredientsOf("registers")).containsExactly(Ingredient.REGISTERS);
  }

  @Test
  void a_run_that_draws_no_workload_gets_the_ledgers() {
    long seed = 1;
    while (Ingredient.named(Ingredient.draw(seed, List.of())).stream()
        .anyMatch(it -> it.compareTo(Ingredient.DRAINS) < 0)) {
      seed++;
    }

    assertThat(StoreScenario.draw(StoreSimulations.STORE.recipe(seed)).ingredients())
        .as("seed %d", seed)
        .contains(Ingredient.LEDGERS);
  }

  private static Set<Ingredient> ingredientsOf(String named) {
    return StoreScenario.draw(Recipe.parse("1/horizon=15000/with=" + named)).ingredients();
  }
}
