package io.troupe.simulator.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.actors.ActorSimulations;
import io.troupe.simulator.actors.StoreSimulations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** L5: a run depends on its seed alone. */
class RepeatedSeedsTest {
  private static final long SEED = 3;

  @Test
  void a_seed_of_a_group_gives_the_same_run_again() {
    requireSameRunAgain(ActorSimulations.GROUP);
  }

  private static void requireSameRunAgain(Simulation simulation) {
    assertThat(Outcome.Passed.of(simulation.run(5)))
        .as(simulation.command(5))
        .isEqualTo(Outcome.Passed.of(simulation.run(5)));
  }

  @Test
  @Tag("soak")
  void each_simulation_gives_the_same_run_in_another_jvm_and_after_other_runs() throws IOException {
    requireSameRuns(Simulation.all());
  }

  @Test
  @Tag("full")
  void so_does_the_store() throws IOException {
    requireSameRuns(List.of(StoreSimulations.STORE));
  }

  /** The other JVM runs the simulations in the opposite order. */
  private static void requireSameRuns(List<Simulation> simulations) throws IOException {
    List<Outcome.Passed> here =
        simulations.stream().map(it -> Outcome.Passed.of(it.run(SEED))).toList();
    try (WorkerJvm other = new WorkerJvm(Worker.class, "-XX:TieredStopAtLevel=1")) {
      for (int i = simulations.size() - 1; i >= 0; i--) {
        Simulation simulation = simulations.get(i);
        assertThat(other.run(simulation.label(), SEED, Duration.ofMinutes(20)))
            .as(simulation.command(SEED))
            .isEqualTo(here.get(i));
      }
    }
  }
}
