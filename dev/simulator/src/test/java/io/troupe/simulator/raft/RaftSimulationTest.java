package io.troupe.simulator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whole groups under seeds. {@code -Dtroupe.seeds=N} runs at least the first N; {@code
 * -Dtroupe.scenario=X} runs only X, a seed or what the report of a failure names, as it is; {@code
 * -Dtroupe.trace=FILE} writes its trace.
 */
class RaftSimulationTest {
  private static final long MIN_SEEDS = Long.getLong("troupe.seeds", 60);
  private static final long MAX_SEEDS = Math.max(MIN_SEEDS, 400);

  /**
   * These come right after the first seeds, as they cause what is rare. If one no longer does, the
   * test goes on through the others, and prints how many it needed.
   */
  private static final long[] RARE_SEEDS = {364};

  /** These happen only in the simulations with real actors. */
  private static final Set<Sometimes> NOT_EXPECTED =
      Set.of(Sometimes.OLD_COPY_NOTICED, Sometimes.ABSENT_NODE_REPLACED);

  private static final Optional<Recipe> ONE =
      Optional.ofNullable(System.getProperty("troupe.scenario")).map(Recipe::parse);
  private static final Optional<Path> TRACE =
      Optional.ofNullable(System.getProperty("troupe.trace")).map(Path::of);

  @Test
  void every_invariant_holds_under_every_seed_and_all_that_should_happen_sometimes_does()
      throws IOException {
    Tally tally = new Tally();
    long runs = 0;
    for (Recipe recipe : recipes()) {
      tally.add(run(recipe));
      if (++runs >= MIN_SEEDS
          && NOT_EXPECTED.containsAll(tally.coverage().missing())
          && LocalEffect.missingIn(tally.coverage()).isEmpty()) {
        break;
      }
    }

    System.out.println(tally.report());
    if (ONE.isEmpty()) {
      assertThat(tally.coverage().missing())
          .as("what never happened (L4)")
          .isSubsetOf(NOT_EXPECTED);
      assertThat(LocalEffect.missingIn(tally.coverage())).as("what never happened (L4)").isEmpty();
    }
  }

  @Tag("ci")
  @Test
  void every_invariant_holds_under_further_seeds() {
    LongStream.rangeClosed(MIN_SEEDS + 1, MAX_SEEDS)
        .mapToObj(Recipe::of)
        .forEach(recipe -> Revision.named(() -> ShrinkingRun.run(recipe, RaftSubject.REAL)));
  }

  @Test
  void the_same_seed_gives_the_same_trace_byte_for_byte() {
    for (long seed = 1; seed <= 3; seed++) {
      StringBuilder first = new StringBuilder();
      StringBuilder second = new StringBuilder();

      RaftSimulation.run(RaftScenario.draw(seed), RaftSubject.REAL, first);
      RaftSimulation.run(RaftScenario.draw(seed), RaftSubject.REAL, second);

      assertThat(first.length()).isPositive();
      assertThat(second.toString().equals(first.toString())).as("seed %d", seed).isTrue();
    }
  }

  private static SimulationResult run(Recipe recipe) throws IOException {
    if (ONE.isEmpty()) {
      return Revision.named(() -> ShrinkingRun.run(recipe, RaftSubject.REAL));
    }
    if (TRACE.isEmpty()) {
      return RaftSimulation.run(RaftScenario.draw(recipe));
    }
    try (Writer trace = Files.newBufferedWriter(TRACE.get())) {
      return RaftSimulation.run(RaftScenario.draw(recipe), RaftSubject.REAL, trace);
    }
  }

  private static List<Recipe> recipes() {
    LongStream first =
        LongStream.concat(LongStream.rangeClosed(1, MIN_SEEDS), LongStream.of(RARE_SEEDS));
    LongStream all = LongStream.concat(first, LongStream.rangeClosed(1, MAX_SEEDS)).distinct();
    return ONE.map(List::of).orElseGet(() -> all.mapToObj(Recipe::of).toList());
  }
}
