package io.troupe.simulator.raft;

import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.ShellBug;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * A planted bug.
 *
 * @param name what a replica that has it does
 * @param plant makes a correct replica of a group wrong
 * @param shellBugs makes its shell wrong
 * @param invariants one of which is seen to be violated first
 * @param knownSeed where {@link #find} begins, 1 or the first that finds the bug, to save time
 */
record Mutant(
    String name,
    BiFunction<SimulatedReplica, QuorumSystem, SimulatedReplica> plant,
    Set<ShellBug> shellBugs,
    Set<String> invariants,
    long knownSeed) {
  static final int MAX_SEEDS = 2000;

  /** Several tests ask for the same findings. */
  private static final Map<String, Optional<Finding>> FOUND = new ConcurrentHashMap<>();

  /**
   * How it was found.
   *
   * @param steps of all runs up to then
   */
  record Finding(Recipe recipe, long steps, InvariantViolation violation) {}

  static Mutant of(String name, UnaryOperator<SimulatedReplica> plant, String... invariants) {
    return inGroup(name, (real, group) -> plant.apply(real), invariants);
  }

  static Mutant inGroup(
      String name,
      BiFunction<SimulatedReplica, QuorumSystem, SimulatedReplica> plant,
      String... invariants) {
    return new Mutant(name, plant, Set.of(), Set.of(invariants), 1);
  }

  static Mutant of(String name, ShellBug shellBugs, String... invariants) {
    return new Mutant(name, (real, group) -> real, Set.of(shellBugs), Set.of(invariants), 1);
  }

  RaftSubject subject() {
    return new RaftSubject(
        (settings, self, group, state, random, promises) ->
            plant.apply(
                SimulatedReplica.real(settings, self, group, state, random, promises),
                group.quorums()),
        shellBugs);
  }

  Mutant foundBy(long seed) {
    return new Mutant(name, plant, shellBugs, invariants, seed);
  }

  /** Runs one seed after the other, {@link #MAX_SEEDS} at most, until one finds it. */
  Optional<Finding> find() {
    return FOUND.computeIfAbsent(name, unknown -> search());
  }

  private Optional<Finding> search() {
    long steps = 0;
    for (int tried = 0; tried < MAX_SEEDS; tried++) {
      long seed = knownSeed + tried;
      try {
        steps += RaftSimulation.run(RaftScenario.draw(seed), subject()).steps();
      } catch (InvariantViolation violation) {
        return Optional.of(new Finding(Recipe.of(seed), steps + violation.step(), violation));
      }
    }
    return Optional.empty();
  }

  @Override
  public String toString() {
    return name;
  }
}
