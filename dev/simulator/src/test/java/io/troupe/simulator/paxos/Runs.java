package io.troupe.simulator.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.RecipeShrinking;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Many runs, and what they did in all. {@code -Dtroupe.paxos.seeds=N} runs at least the first N;
 * {@code -Dtroupe.scenario=X} runs only X, as it is; {@code -Dtroupe.trace=FILE} writes its trace.
 */
final class Runs {
  private static final long MAX_SEEDS = 200;

  /** What must go wrong sometimes, or the suite is vacuous (L4). */
  private static final List<Sometimes> EXPECTED =
      List.of(
          Sometimes.CRASHED,
          Sometimes.CRASHED_WHILE_WRITING,
          Sometimes.UNSYNCED_WRITES_LOST,
          Sometimes.WRITE_FAILED,
          Sometimes.DAMAGE_REFUSED,
          Sometimes.WIPED_NODE_REPLACED,
          Sometimes.PAUSED,
          Sometimes.PARTITIONED,
          Sometimes.MESSAGE_LOST,
          Sometimes.MESSAGE_DUPLICATED,
          Sometimes.PAST_REPEATED);

  /** Runs a recipe. */
  interface Run {
    SimulationResult of(Recipe recipe, Optional<Appendable> trace);
  }

  private final Coverage coverage = new Coverage();
  private final long started = System.nanoTime();
  private long runs;
  private long steps;
  private double virtualSeconds;

  private Runs() {}

  static Recipe recipe(long seed) {
    return Recipe.of(seed, PaxosScenario.HORIZON_MILLIS);
  }

  /**
   * Runs what the system properties say, without them at least so many seeds, and further ones
   * until all that is expected has happened.
   */
  static void check(long minSeeds, Run run, List<String> expected) throws IOException {
    Optional<String> one = Optional.ofNullable(System.getProperty("troupe.scenario"));
    Runs all = new Runs();
    if (one.isPresent()) {
      all.add(alone(Recipe.parse(one.get()), run));
      System.out.println(all);
      return;
    }
    long seeds = Long.getLong("troupe.paxos.seeds", minSeeds);
    for (long seed = 1; seed <= seeds || (seed <= MAX_SEEDS && !all.hasSeen(expected)); seed++) {
      all.add(shrunk(recipe(seed), run));
    }
    System.out.println(all);
    assertThat(EXPECTED).as("L4").allMatch(what -> all.coverage.of(what) > 0);
    assertThat(all.coverage.others().keySet()).as("L4").containsAll(expected);
  }

  private boolean hasSeen(List<String> expected) {
    return EXPECTED.stream().allMatch(what -> coverage.of(what) > 0)
        && coverage.others().keySet().containsAll(expected);
  }

  private static SimulationResult alone(Recipe recipe, Run run) throws IOException {
    Optional<String> file = Optional.ofNullable(System.getProperty("troupe.trace"));
    if (file.isEmpty()) {
      return run.of(recipe, Optional.empty());
    }
    try (Writer trace = Files.newBufferedWriter(Path.of(file.get()))) {
      return run.of(recipe, Optional.of(trace));
    }
  }

  private static SimulationResult shrunk(Recipe recipe, Run run) {
    try {
      return run.of(recipe, Optional.empty());
    } catch (InvariantViolation violation) {
      int faults = PaxosScenario.draw(recipe).plan().faults().size();
      RecipeShrinking.Result small =
          RecipeShrinking.shrink(recipe, violation, faults, other -> violationOf(other, run));
      throw small.violation().foundBy("found by scenario " + recipe + ", shrunk");
    }
  }

  private static Optional<InvariantViolation> violationOf(Recipe recipe, Run run) {
    try {
      run.of(recipe, Optional.empty());
      return Optional.empty();
    } catch (InvariantViolation violation) {
      return Optional.of(violation);
    }
  }

  private void add(SimulationResult result) {
    coverage.add(result.coverage());
    runs++;
    steps += result.steps();
    virtualSeconds += result.virtualNanos() / 1e9;
  }

  @Override
  public String toString() {
    return String.format(
        "%d seeds, %d steps, %.1f simulated hours, in %d ms%nhappened: %s%nfaults: %s%nsometimes:"
            + " %s",
        runs,
        steps,
        virtualSeconds / 3600,
        (System.nanoTime() - started) / 1_000_000,
        coverage.others(),
        coverage.faults(),
        coverage);
  }
}
