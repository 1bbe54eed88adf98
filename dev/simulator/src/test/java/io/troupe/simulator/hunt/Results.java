package io.troupe.simulator.hunt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a hunt has run so far, and so which run comes next. Thread-safe. */
final class Results {
  /** A simulation that has failed so often gets no further seeds. */
  private static final int MAX_FAILURES = 10;

  record Run(Simulation simulation, long seed) {}

  private static final class Row {
    private final Set<String> happened = new TreeSet<>();
    private final List<String> failures = new ArrayList<>();
    private long begun;
    private long passed;
    private long nanos;

    /** Runs that are under way count as long as the average, and the first as a second. */
    private double expectedNanos() {
      long ended = passed + failures.size();
      return begun * (ended == 0 ? 1e9 : (double) nanos / ended);
    }
  }

  private final Options options;
  private final Map<Simulation, Row> rows = new LinkedHashMap<>();

  Results(Options options) {
    this.options = options;
    options.simulations().forEach(simulation -> rows.put(simulation, new Row()));
  }

  /** Returns the next seed of the simulation that has had the least time. */
  synchronized Optional<Run> next() {
    return rows.entrySet().stream()
        .filter(it -> it.getValue().begun < options.seeds())
        .filter(it -> it.getValue().failures.size() < MAX_FAILURES)
        .min(Comparator.comparingDouble(it -> it.getValue().expectedNanos() / it.getKey().shares()))
        .map(it -> new Run(it.getKey(), options.firstSeed() + it.getValue().begun++));
  }

  synchronized void passed(Run run, long nanos, Set<String> happened) {
    Row row = rows.get(run.simulation());
    row.nanos += nanos;
    row.passed++;
    row.happened.addAll(happened);
  }

  synchronized void failed(Run run, long nanos, String notice) {
    Row row = rows.get(run.simulation());
    row.nanos += nanos;
    row.failures.add(notice);
  }

  /** Returns the failed runs, and the simulations that miss a case after enough runs. */
  synchronized List<String> failures() {
    List<String> all = new ArrayList<>();
    rows.forEach((simulation, row) -> {
      all.addAll(row.failures);
      List<String> missing = simulation.missing(row.happened);
      if (row.passed >= simulation.enoughRuns() && !missing.isEmpty()) {
        all.add(
            "FAILED %s: L4 violated: %s never happened in %d runs"
                .formatted(simulation.label(), missing, row.passed));
      }
    });
    return all;
  }

  synchronized String progress() {
    return "%d runs passed, %d failed"
        .formatted(
            rows.values().stream().mapToLong(row -> row.passed).sum(),
            rows.values().stream().mapToLong(row -> row.failures.size()).sum());
  }

  synchronized String table() {
    String line = "%-16s %8s %7s %8s  %s%n";
    StringBuilder table =
        new StringBuilder(
            line.formatted("simulation", "passed", "failed", "seconds", "never happened"));
    rows.forEach((simulation, row) ->
        table.append(
            line.formatted(
                simulation.label(),
                row.passed,
                row.failures.size(),
                Duration.ofNanos(row.nanos).toSeconds(),
                String.join(", ", simulation.missing(row.happened)))));
    return table.toString();
  }
}
