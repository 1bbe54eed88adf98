package io.troupe.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The settings that all commands share which measure in JVMs of their own: how long and how often,
 * on which disk, with which flags, and where the report goes.
 */
final class Session {

  @Option(names = "--seconds", description = "Measured time of each run.")
  private double seconds;

  @Option(
      names = "--warmup",
      description = "Seconds of warm-up; bench/README.md says how each command uses them.")
  private double warmupSeconds;

  @Option(names = "--rounds", description = "Runs of each in each cell; medians count.")
  private int rounds;

  @Option(names = "--dir", description = "Data goes below this directory, on the disk to measure.")
  private Path parentDirectory = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(
      names = "--out",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Also write the report to this file.")
  private Optional<Path> out = Optional.empty();

  @Option(
      names = "--jfr",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Record each run's JVM into this directory.")
  private Optional<Path> recordings = Optional.empty();

  @Option(names = "--jvm", split = " ", description = "Flags of each run's JVM, in one argument.")
  private List<String> jvmFlags =
      List.of("-Xms2g", "-Xmx2g", "-XX:+UseG1GC", "--add-opens=java.base/java.nio=ALL-UNNAMED");

  private Predicate<String> mayFail = name -> false;

  /** Makes a session with these defaults. */
  Session(double seconds, double warmupSeconds, int rounds) {
    last(seconds, warmupSeconds, rounds);
  }

  /** A failed run of one of these stands in the report, and ends its rounds under that load. */
  void tolerateFailuresOf(Predicate<String> names) {
    mayFail = names;
  }

  /** Overrides how long and how often. */
  void last(double measuredSeconds, double secondsBefore, int times) {
    seconds = measuredSeconds;
    warmupSeconds = secondsBefore;
    rounds = times;
  }

  /**
   * The load and those who take turns at it.
   *
   * @param what a sentence for the report
   * @param names of those who take turns
   * @param arguments returns the command of {@link Bench} that makes one run
   * @param tables makes the tables of the report
   */
  public record Plan<C extends Results.Load>(
      String what,
      List<C> loads,
      List<String> names,
      Function<Turn<C>, List<String>> arguments,
      Function<Results<C>, String> tables) {}

  /** Measures, and returns the report without its first lines. */
  interface Measurement {
    String report(ForkedJvm forks) throws ForkedJvm.RunFailed, IOException, InterruptedException;
  }

  double seconds() {
    return seconds;
  }

  double warmupSeconds() {
    return warmupSeconds;
  }

  int rounds() {
    return rounds;
  }

  /** Does the same as {@link #report}, with a fresh JVM for each run of a plan. */
  <C extends Results.Load> int run(CommandSpec spec, Plan<C> plan)
      throws IOException, InterruptedException {
    return report(
        spec,
        forks -> {
          Results<C> results = measure(plan, forks);
          return method(plan)
              + results.settings()
              + plan.tables().apply(results)
              + results.failures();
        });
  }

  /**
   * Measures in a directory that is gone afterwards, and puts out the report.
   *
   * @return the exit code: 1 if a run failed
   */
  int report(CommandSpec spec, Measurement measurement) throws IOException, InterruptedException {
    check(spec);
    Path scratch = Files.createTempDirectory(parentDirectory.toAbsolutePath(), "troupe-bench-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> ForkedJvm.cleanUp(scratch), "clean-up"));
    Machine machine = Machine.withDiskOf(scratch);
    if (machine.keepsFilesInMemory()) {
      throw wrong(
          spec, "--dir", parentDirectory, "is in memory, where a sync costs nothing; name a disk");
    }
    String report;
    try {
      report =
          head(machine, spec) + measurement.report(new ForkedJvm(jvmFlags, scratch, recordings));
    } catch (ForkedJvm.RunFailed e) {
      System.err.println();
      System.err.println(e.getMessage());
      return 1;
    }
    System.out.print(report);
    if (out.isPresent()) {
      Files.writeString(out.get(), report);
    }
    return 0;
  }

  /** Makes one run after another, and says so on standard error. */
  private <C extends Results.Load> Results<C> measure(Plan<C> plan, ForkedJvm jvm)
      throws ForkedJvm.RunFailed, IOException, InterruptedException {
    Results<C> results = new Results<>();
    List<Turn<C>> turns = Turn.interleaved(plan.loads(), plan.names(), rounds);
    for (int done = 0; done < turns.size(); done++) {
      Turn<C> turn = turns.get(done);
      if (results.hasFailed(turn)) {
        continue;
      }
      System.err.printf("[%d/%d] %s ... ", done + 1, turns.size(), turn);
      System.err.flush();
      List<String> arguments = new ArrayList<>(plan.arguments().apply(turn));
      arguments.add("--warmup=" + warmupSeconds);
      arguments.add("--seconds=" + seconds);
      try {
        MeasuredRun run = jvm.run(turn.fileName(), arguments);
        System.err.println(run);
        results.add(turn, run);
      } catch (ForkedJvm.RunFailed failed) {
        if (!mayFail.test(turn.name())) {
          throw failed;
        }
        System.err.println(failed.getMessage());
        results.addFailure(turn, String.valueOf(failed.getMessage()).split("\n", 2)[0]);
      }
    }
    return results;
  }

  private static String head(Machine machine, CommandSpec spec) {
    return "Machine: %s.%n%nCommand: `bench/run %s`%n%n"
        .formatted(machine, String.join(" ", spec.commandLine().getParseResult().originalArgs()));
  }

  private String method(Plan<?> plan) {
    return String.format(
        Locale.ROOT,
        "%s A fresh JVM (`%s`) for each run, %s s of warm-up, %s s measured, median of %d"
            + " round(s).%n%n",
        plan.what(),
        String.join(" ", jvmFlags),
        warmupSeconds,
        seconds,
        rounds);
  }

  /** Returns an error about the value of an option. */
  static ParameterException wrong(CommandSpec spec, String option, Object value, String sentence) {
    return new ParameterException(spec.commandLine(), option + ": " + value + " " + sentence);
  }

  private void check(CommandSpec spec) throws IOException {
    if (seconds <= 0) {
      throw wrong(spec, "--seconds", seconds, "must be above 0");
    }
    if (warmupSeconds < 0) {
      throw wrong(spec, "--warmup", warmupSeconds, "must not be negative");
    }
    if (rounds < 1) {
      throw wrong(spec, "--rounds", rounds, "must be at least 1");
    }
    if (!Files.isWritable(parentDirectory)) {
      throw wrong(spec, "--dir", parentDirectory, "is not a directory that can be written to");
    }
    if (out.isPresent()) {
      Path parent =
          Objects.requireNonNullElse(out.get().toAbsolutePath().getParent(), Path.of("/"));
      if (!Files.isWritable(parent)) {
        throw wrong(spec, "--out", out.get(), "is not in a directory that can be written to");
      }
    }
    if (recordings.isPresent()) {
      Files.createDirectories(recordings.get());
    }
  }
}
