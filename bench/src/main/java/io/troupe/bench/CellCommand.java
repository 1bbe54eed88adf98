package io.troupe.bench;

import io.troupe.bench.LoadDriver.Measured;
import io.troupe.bench.ReadBack.Written;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes one run of the group benchmark in this JVM. {@link GroupBenchmark} forks it. */
@Command(name = "cell", hidden = true, description = "One run in this JVM; started by 'group'.")
final class CellCommand implements Callable<Integer> {
  private static final long CATCH_UP_SECONDS_MAX = 120;

  /**
   * The load of the warm-up, whatever is measured after it: with one write at a time the JVM would
   * still be interpreting when the measurement begins.
   */
  private static final Cell WARM_UP = new Cell(128, 512);

  /**
   * The time for which the load runs before it is measured: batch sizes and hot code are its own.
   */
  private static final double SETTLE_SECONDS = 15;

  @Option(names = "--system", required = true)
  private String system = "";

  @Option(names = "--value", required = true)
  private int valueBytes;

  @Option(names = "--outstanding", required = true)
  private int outstanding;

  @Option(names = "--reopen")
  private boolean reopen;

  @Mixin private CellRun run = new CellRun();

  @Override
  public Integer call() throws InterruptedException, IOException {
    return run.run(
        system,
        () -> {
          warmUp(run.warmUpDirectory());
          return measure(ClusterSpec.onFreePorts(run.measuredDirectory()));
        });
  }

  /** Warms up on a group of its own, whose data is not compacted while measuring. */
  private void warmUp(Path throwaway) throws InterruptedException, IOException {
    if (run.warmupSeconds() > 0) {
      try (ReplicatedSystem group = start(ClusterSpec.onFreePorts(throwaway));
          LoadDriver driver = new LoadDriver(group)) {
        verify(group, driver, driver.run(WARM_UP, 0, run.warmupSeconds()));
      }
      ForkedJvm.delete(throwaway);
    }
  }

  private ReplicatedSystem start(ClusterSpec spec) {
    return Systems.named(system).start(spec);
  }

  private MeasuredRun measure(ClusterSpec spec) throws InterruptedException {
    Written written;
    MeasuredRun result;
    try (ReplicatedSystem group = start(spec);
        LoadDriver driver = new LoadDriver(group)) {
      Measured measured =
          driver.run(new Cell(valueBytes, outstanding), SETTLE_SECONDS, run.seconds());
      written = verify(group, driver, measured);
      result =
          MeasuredRun.of(
                  measured.latencies().getTotalCount(),
                  measured.latencies(),
                  measured.used(),
                  group.settings())
              .with(Figure.TROUBLED, written.refused().size() + written.unknown().size())
              .with(Figure.VERIFIED, written.acknowledged());
    }
    if (reopen) {
      try (ReplicatedSystem group = start(spec)) {
        verify(group, written, "after a restart of all nodes, ");
      }
    }
    return result;
  }

  static Written verify(ReplicatedSystem group, LoadDriver driver, Measured measured) {
    driver.reasons().forEach(reason -> System.err.println("a write did not succeed: " + reason));
    if (!measured.drained()) {
      throw new IllegalStateException("some writes never completed after the load stopped");
    } else if (measured.latencies().getTotalCount() == 0) {
      throw new IllegalStateException("no write was acknowledged in the measured time");
    } else if (!driver.completedTwice().isEmpty()) {
      throw new IllegalStateException(
          driver.completedTwice().size() + " writes were completed twice");
    }
    verify(group, driver.written(), "");
    return driver.written();
  }

  static void verify(ReplicatedSystem group, Written written, String when) {
    ReadBack.awaitCatchUp(group.applied(), written, CATCH_UP_SECONDS_MAX);
    List<String> problems = ReadBack.problems(group.applied(), written);
    if (!problems.isEmpty()) {
      throw new IllegalStateException(when + String.join("; ", problems));
    }
  }
}
