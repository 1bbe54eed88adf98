package io.troupe.bench;

import io.troupe.bench.journal.CommitSizes;
import io.troupe.bench.journal.Meter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a JVM that makes one run of a {@link Session}, and how it measures. */
final class CellRun {
  static final int EXIT_LOST = 3;

  /** Begins the line of the log that says why a run failed. */
  static final String FAILED = "FAILED ";

  private static final long DRAIN_SECONDS_MAX = 60;

  @Option(names = "--warmup", required = true)
  private double warmupSeconds;

  @Option(names = "--seconds", required = true)
  private double seconds;

  @Option(names = "--dir", required = true)
  private Path directory = Path.of("");

  @Option(names = "--result", required = true)
  private Path resultFile = Path.of("");

  /** Runs only where it is needed: it costs Troupe alone, and a process at rest, too. */
  private @Nullable CommitSizes commitSizes;

  /** Makes the run, and throws {@link IllegalStateException} if something acknowledged is lost. */
  interface Body {
    MeasuredRun run() throws InterruptedException, IOException;
  }

  /** Puts a load on something. */
  interface Load {
    Meter begin();
  }

  double warmupSeconds() {
    return warmupSeconds;
  }

  double seconds() {
    return seconds;
  }

  Path warmUpDirectory() {
    return directory.resolve("warm-up");
  }

  Path measuredDirectory() {
    return directory.resolve("measured");
  }

  /** Runs {@code body} and saves its result; returns the exit code. */
  int run(String name, Body body) throws InterruptedException, IOException {
    endWithParent();
    try {
      body.run().save(resultFile);
      return 0;
    } catch (IllegalStateException e) {
      StringBuilder why = new StringBuilder(FAILED + name + ": " + e.getMessage());
      for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
        why.append(", ").append(cause);
      }
      System.err.println(why);
      return EXIT_LOST;
    } finally {
      if (commitSizes != null) {
        commitSizes.close();
      }
    }
  }

  private CommitSizes countCommits() {
    if (commitSizes == null) {
      commitSizes = new CommitSizes();
    }
    return commitSizes;
  }

  /** Lets a load run for the time of the warm-up, and ends it. */
  void warmUp(Load load) throws InterruptedException {
    countCommits();
    Meter meter = load.begin();
    pause(warmupSeconds);
    stop(meter);
  }

  /** Lets a load settle, measures it, and ends it. */
  MeasuredRun measure(Load load, Map<String, String> settings) throws InterruptedException {
    CommitSizes sizes = countCommits();
    Meter meter = load.begin();
    Settling.underLoad(warmupSeconds / 2);
    ResourceUse before = ResourceUse.now();
    sizes.restart();
    meter.restart();
    pause(seconds);
    Histogram latencies = meter.restart();
    ResourceUse used = ResourceUse.now().minus(before);
    double batch = sizes.mean();
    stop(meter);
    return MeasuredRun.of(latencies.getTotalCount(), latencies, used, settings)
        .with(Figure.BATCH, batch);
  }

  private static void stop(Meter meter) throws InterruptedException {
    if (!meter.stop(DRAIN_SECONDS_MAX)) {
      throw new IllegalStateException("some requests never completed after the load stopped");
    }
    if (!meter.problems().isEmpty()) {
      throw new IllegalStateException("requests failed, first " + meter.problems().peek());
    }
  }

  private static void pause(double forSeconds) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep((long) (forSeconds * 1e9));
  }

  /** The parent holds this process's standard input open for as long as it lives. */
  private static void endWithParent() {
    Thread watch =
        new Thread(
            () -> {
              try {
                while (System.in.read() >= 0) {
                  // The parent sends nothing; only the end of the stream means something.
                }
              } catch (IOException e) {
                System.err.println("standard input failed: " + e);
              }
              Runtime.getRuntime().halt(1);
            },
            "end-with-parent");
    watch.setDaemon(true);
    watch.start();
  }
}
