package io.troupe.simulator.hunt;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.actors.ActorSimulations;
import io.troupe.simulator.actors.StoreSimulations;
import io.troupe.simulator.downing.DowningSimulations;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.paxos.PaxosSimulations;
import io.troupe.simulator.raft.RaftSimulations;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A kind of run that a seed determines. Each is a constant of one of the enums in {@link #all}. */
public interface Simulation {

  /** Begins the line of a report that has the command of the shrunk run. */
  String SHRUNK = "shrunk: ";

  static List<Simulation> all() {
    return Stream.<Simulation[]>of(
            RaftSimulations.values(),
            PaxosSimulations.values(),
            DowningSimulations.values(),
            ActorSimulations.values(),
            new Simulation[] {StoreSimulations.STORE})
        .flatMap(Stream::of)
        .toList();
  }

  static Simulation named(String label) {
    List<Simulation> known =
        Stream.concat(all().stream(), Stream.of(StoreSimulations.values())).distinct().toList();
    return known.stream()
        .filter(it -> it.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no simulation '%s': choose from %s"
                    .formatted(label, known.stream().map(Simulation::label).toList())));
  }

  /** Returns the name of the constant. */
  String name();

  /** Returns the name on the command line. */
  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the recipe that a plain seed stands for. */
  default Recipe recipe(long seed) {
    return Recipe.of(seed);
  }

  /** Throws an {@link IllegalArgumentException} if a recipe names what does not exist. */
  default void check(Recipe recipe) {}

  /** Runs a recipe as it is, and writes its trace if asked to. */
  SimulationResult run(Recipe recipe, Optional<Appendable> trace);

  /** Runs a seed. A failure says how to repeat it, and is shrunk if the simulation can do that. */
  default SimulationResult run(long seed) {
    try {
      return run(recipe(seed), Optional.empty());
    } catch (InvariantViolation found) {
      throw found.foundBy("repeat: " + command(seed));
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(failure + "\nrepeat: " + command(seed), failure);
    }
  }

  /** Runs a recipe as it is, and returns what it finds. */
  default Optional<InvariantViolation> violationOf(Recipe recipe) {
    try {
      run(recipe, Optional.empty());
      return Optional.empty();
    } catch (InvariantViolation found) {
      return Optional.of(found);
    }
  }

  /** Returns its shares of a hunt's time. */
  default int shares() {
    return 1;
  }

  /** Runs consecutive seeds, and returns what happened in all of them. */
  default Coverage runSeeds(long first, int count) {
    Coverage coverage = new Coverage();
    LongStream.range(first, first + count).forEach(seed -> coverage.add(run(seed).coverage()));
    return coverage;
  }

  default String command(long seed) {
    return "dev/hunt --repeat " + label() + " " + seed;
  }

  /** Returns what must happen sometimes (L4), and is not among the names of what has happened. */
  List<String> missing(Set<String> happened);

  /** Returns the number of runs after which nothing may be missing. */
  int enoughRuns();

  /** Returns the names of the cases that have not happened. */
  static List<String> missing(Stream<?> cases, Set<String> happened) {
    return cases.map(Object::toString).filter(it -> !happened.contains(it)).toList();
  }

  /** Returns the names of all that a coverage has counted. */
  static Set<String> happened(Coverage coverage) {
    Set<String> names = new TreeSet<>(coverage.others().keySet());
    names.removeIf(name -> coverage.of(name) == 0);
    Stream.of(Sometimes.values())
        .filter(it -> coverage.of(it) > 0)
        .forEach(it -> names.add(it.name()));
    return names;
  }
}
