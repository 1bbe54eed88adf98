package io.troupe.bench.ring;

import io.troupe.bench.driver.Table;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** Measures all contenders and writes what came out as Markdown. */
public final class RingComparison {
  private static final int ITERATIONS = 5;

  private final int clusters;
  private final int forks;
  private final int seconds;
  private final StringBuilder report = new StringBuilder();

  /** The parts that can be measured alone. */
  public enum Part {
    /** Balance and movement. */
    QUALITY,
    /** Nanoseconds and bytes of a lookup. */
    LOOKUP,
    /** Milliseconds of a plan. */
    PLAN
  }

  public RingComparison(int clusters, int forks, int seconds) {
    this.clusters = clusters;
    this.forks = forks;
    this.seconds = seconds;
  }

  /**
   * Measures one part, or all.
   *
   * @throws RunnerException if JMH cannot run a benchmark
   */
  public String run(Optional<Part> only) throws RunnerException {
    if (only.isEmpty() || only.get() == Part.QUALITY) {
      quality();
    }
    if (only.isEmpty() || only.get() == Part.LOOKUP) {
      lookups();
    }
    if (only.isEmpty() || only.get() == Part.PLAN) {
      plans();
    }
    return report.toString();
  }

  private void quality() {
    Table table =
        new Table()
            .text("")
            .column("max/mean, median", "%.3f")
            .column("max/mean, p95", "%.3f")
            .column("moved by a join, x least", "%.2f")
            .column("by a leave, x least", "%.2f");
    for (Contender contender : Contender.values()) {
      Quality quality = Quality.of(contender, clusters);
      table.row(
          contender.title(),
          quality.maxToMeanMedian(),
          quality.maxToMeanP95(),
          quality.joinToLeast(),
          quality.leaveToLeast());
    }
    add("Ten nodes, 200,000 keys, " + clusters + " clusters", table);
  }

  private void lookups() throws RunnerException {
    Table table = new Table().text("").column("nodes").column("ns").column("B allocated");
    for (RunResult result : measured(LookupBenchmark.class)) {
      table.row(
          Contender.valueOf(result.getParams().getParam("contender")).title(),
          result.getParams().getParam("nodes"),
          score(result),
          allocated(result));
    }
    add("A lookup, key of 16 bytes", table);
  }

  private void plans() throws RunnerException {
    Table table = new Table().text("").text("shards on nodes").column("racks").column("ms");
    for (RunResult result : measured(PlanBenchmark.class)) {
      String benchmark = result.getParams().getBenchmark();
      table.row(
          benchmark.substring(benchmark.lastIndexOf('.') + 1),
          result.getParams().getParam("size"),
          result.getParams().getParam("racks"),
          score(result));
    }
    add("A plan, three replicas", table);
  }

  private Collection<RunResult> measured(Class<?> benchmark) throws RunnerException {
    return new Runner(
            new OptionsBuilder()
                .include(benchmark.getName())
                .addProfiler(GCProfiler.class)
                .forks(forks)
                .warmupIterations(ITERATIONS)
                .warmupTime(TimeValue.seconds(seconds))
                .measurementIterations(ITERATIONS)
                .measurementTime(TimeValue.seconds(seconds))
                .jvmArgsAppend("-Xms1g", "-Xmx1g")
                .shouldFailOnError(true)
                .build())
        .run();
  }

  private static String score(RunResult result) {
    Result<?> primary = result.getPrimaryResult();
    return number(primary.getScore(), 1) + " ± " + number(primary.getScoreError(), 1);
  }

  private static String allocated(RunResult result) {
    Result<?> allocated = result.getSecondaryResults().get("gc.alloc.rate.norm");
    return allocated == null ? "not measured" : number(allocated.getScore(), 0);
  }

  private static String number(double value, int digits) {
    return String.format(Locale.ROOT, "%." + digits + "f", value);
  }

  private void add(String title, Table table) {
    report.append(title).append(":\n\n").append(table).append('\n');
  }
}
