package io.troupe.simulator.hunt;

import io.troupe.simulator.hunt.Results.Run;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Gives seeds to workers until the time is over. Runs that have begun go on to their end. */
final class Hunt {
  private static final long PROGRESS_SECONDS = 30;
  private static final int MAX_REASON_CHARS = 300;

  private final Options options;
  private final Supplier<WorkerJvm> jvms;
  private final Path reports;
  private final PrintStream out;
  private final Results results;
  private final long startedNanos = System.nanoTime();

  Hunt(Options options, Supplier<WorkerJvm> jvms, Path reports, PrintStream out) {
    this.options = options;
    this.jvms = jvms;
    this.reports = reports;
    this.out = out;
    this.results = new Results(options);
  }

  /** Returns whether nothing has failed. */
  boolean run() throws InterruptedException, ExecutionException {
    out.printf(
        "simulations: %d, workers: %d, first seed: %d%n",
        options.simulations().size(), options.workers(), options.firstSeed());
    ExecutorService pool = Executors.newFixedThreadPool(options.workers());
    List<Future<Void>> workers =
        Stream.generate(() -> pool.submit(this::work)).limit(options.workers()).toList();
    pool.shutdown();
    while (!pool.awaitTermination(PROGRESS_SECONDS, TimeUnit.SECONDS)) {
      printProgress();
    }
    out.print(results.table());
    results.failures().forEach(out::println);
    printProgress();
    for (Future<Void> worker : workers) {
      worker.get();
    }
    return results.failures().isEmpty();
  }

  private void printProgress() {
    Duration elapsed = elapsed();
    out.printf(
        "%d:%02d of %d:00  %s%n",
        elapsed.toMinutes(),
        elapsed.toSecondsPart(),
        options.length().toMinutes(),
        results.progress());
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startedNanos);
  }

  private Optional<Run> next() {
    return elapsed().compareTo(options.length()) < 0 ? results.next() : Optional.empty();
  }

  private Void work() throws IOException {
    try (WorkerJvm first = jvms.get();
        WorkerJvm second = jvms.get()) {
      for (Optional<Run> run = next(); run.isPresent(); run = next()) {
        long beganNanos = System.nanoTime();
        Outcome outcome = outcomeOf(run.get(), first, second);
        record(run.get(), outcome, System.nanoTime() - beganNanos);
      }
    }
    return null;
  }

  private Outcome outcomeOf(Run run, WorkerJvm first, WorkerJvm second) throws IOException {
    Outcome outcome = first.run(run.simulation().label(), run.seed(), options.limit());
    if (!options.runsTwice() || outcome instanceof Outcome.Failed) {
      return outcome;
    }
    Outcome again = second.run(run.simulation().label(), run.seed(), options.limit());
    return again instanceof Outcome.Failed || again.equals(outcome)
        ? again
        : new Outcome.Failed(
            "L5 violated: first " + outcome + ", then " + again,
            "Repeat the run twice, each time with a trace file, and compare the files.");
  }

  private void record(Run run, Outcome outcome, long nanos) throws IOException {
    switch (outcome) {
      case Outcome.Passed passed -> results.passed(run, nanos, passed.happened());
      case Outcome.Failed failed -> {
        String label = run.simulation().label();
        Path report = reports.resolve(label + "-" + run.seed() + ".txt");
        String reason =
            failed.reason().substring(0, Math.min(MAX_REASON_CHARS, failed.reason().length()));
        String notice =
            "FAILED %s %d: %s%n  report: %s%n  repeat: %s"
                .formatted(label, run.seed(), reason, report, run.simulation().command(run.seed()));
        notice +=
            failed
                .output()
                .lines()
                .filter(it -> it.startsWith(Simulation.SHRUNK))
                .findFirst()
                .map("\n  "::concat)
                .orElse("");
        out.println(notice);
        results.failed(run, nanos, notice);
        Files.createDirectories(reports);
        Files.writeString(report, notice + "\n\n" + failed.output() + "\n");
      }
    }
  }
}
