package io.troupe.simulator.hunt;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.actors.ActorSimulations;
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

  static List<Simulation> all() {
    return Stream.<Simulation[]>of(
            RaftSimulations.values(),
            PaxosSimulations.values(),
            DowningSimulations.values(),
            ActorSimulations.values())
        .flatMap(Stream::of)
        .toList();
  }

  static Simulation named(String label) {
    return all().stream()
        .filter(it -> it.label().equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "there is no simulation '%s': choose from %s"
                        .formatted(label, all().stream().map(Simulation::label).toList())));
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
