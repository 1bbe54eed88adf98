package io.troupe.simulator.hunt;

import io.troupe.simulator.group.SimulationResult;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The end of one run. */
sealed interface Outcome {

  /** Equal runs have equal outcomes. */
  record Passed(long steps, long fingerprint, Set<String> happened) implements Outcome {
    static Passed of(SimulationResult result) {
      return new Passed(
          result.steps(), result.fingerprint(), Simulation.happened(result.coverage()));
    }

    static Passed parse(String line) {
      List<String> fields = List.of(line.split("\t"));
      return new Passed(
          Long.parseLong(fields.get(0)),
          Long.parseLong(fields.get(1)),
          new TreeSet<>(fields.subList(2, fields.size())));
    }

    String toLine() {
      return steps + "\t" + fingerprint + "\t" + String.join("\t", happened);
    }

    @Override
    public String toString() {
      return "%d steps, fingerprint %016x".formatted(steps, fingerprint);
    }
  }

  /**
   * A run that has violated an invariant, or has not ended.
   *
   * @param reason one line
   * @param output what the run has printed
   */
  record Failed(String reason, String output) implements Outcome {}
}
