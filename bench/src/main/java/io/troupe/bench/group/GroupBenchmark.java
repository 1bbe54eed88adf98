package io.troupe.bench.group;

import io.troupe.bench.driver.Cell;
import io.troupe.bench.driver.ClosedLoop.Measured;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Comparison;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures every cell of the table: for each load, each system in a JVM of its own, the systems
 * taking turns. Stops with a non-zero exit code as soon as a run loses a write.
 */
@Command(
    name = "group",
    description = {
      "One replicated group of three nodes in one JVM on loopback, every write synced to disk.",
      "Reads everything back and fails if an acknowledged write is missing or nodes diverge."
    })
public final class GroupBenchmark extends Comparison {
  /** The time for which a load runs before it is measured: batch sizes and hot code are its own. */
  private static final double SETTLE_SECONDS = 15;

  private static final List<Figure> FIGURES =
      List.of(
          Figure.RATE,
          Figure.P50_MILLIS,
          Figure.P90_MILLIS,
          Figure.P99_MILLIS,
          Figure.P999_MILLIS,
          Figure.MAX_MILLIS,
          Figure.CPU_MICROS,
          Figure.HEAP_BYTES,
          Figure.THREADS,
          Figure.COMPILING_PERCENT,
          Figure.OTHERS_PERCENT,
          Figure.TROUBLED,
          Figure.VERIFIED);

  @Option(names = "--systems", split = ",", description = "What to measure; the names known here.")
  private List<String> systems = Systems.names();

  @Option(names = "--baseline", description = "Ratios are to this system.")
  private String baseline = "sofajraft";

  @Option(names = "--values", split = ",", description = "Value sizes in bytes, multiples of 8.")
  private List<Integer> values = List.of(16, 128, 1024);

  @Option(names = "--outstanding", split = ",", description = "Writes under way at a time.")
  private List<Integer> outstanding = List.of(1, 64, 512, 2048);

  @Option(names = "--reopen", description = "Also restart all nodes and read back from the disks.")
  private boolean reopen;

  public GroupBenchmark() {
    super(10, 20, 3);
  }

  @Override
  protected void checkOptions() {
    requireAmong(Systems.names(), "--systems", systems);
    requireValueSizes("--values", values);
    requireAtLeast(1, "--outstanding", outstanding);
  }

  @Override
  protected Plan plan() {
    List<Cell> cells = new ArrayList<>();
    for (int bytes : values) {
      for (int writes : outstanding) {
        cells.add(
            Cell.of(List.of(bytes, writes), (name, data) -> measure(name, data, bytes, writes)));
      }
    }
    return new Plan(
        "Three nodes in one JVM over loopback; every acknowledged write was read back on every node"
            + (reopen ? ", and again after a restart of all nodes." : "."),
        systems,
        List.of("value", "outstanding"),
        cells,
        FIGURES,
        List.of(new Ratio(Figure.RATE, baseline), new Ratio(Figure.CPU_MICROS, baseline)));
  }

  private MeasuredRun measure(String name, Path directory, int bytes, int writes) {
    ReplicatedSystem.Starter starter = Systems.named(name);
    warmUp(directory, throwaway -> warmUp(starter, throwaway));
    ClusterSpec cluster = ClusterSpec.onFreePorts(directory);
    LoadDriver driver;
    MeasuredRun run;
    try (ReplicatedSystem group = starter.start(cluster)) {
      driver = new LoadDriver(group);
      Measured measured = driver.run(bytes, writes, SETTLE_SECONDS, seconds);
      driver.verify(measured);
      run = measured.figures(group.settings());
    }
    if (reopen) {
      try (ReplicatedSystem group = starter.start(cluster)) {
        driver.readBack(group, "after a restart of all nodes, ");
      }
    }
    return run.with(Figure.TROUBLED, driver.troubled())
        .with(Figure.VERIFIED, driver.acknowledged());
  }

  /** Always writes many values at a time: with one, the JVM would still interpret afterwards. */
  private void warmUp(ReplicatedSystem.Starter starter, Path directory) {
    try (ReplicatedSystem group = starter.start(ClusterSpec.onFreePorts(directory))) {
      LoadDriver driver = new LoadDriver(group);
      driver.verify(driver.run(128, 512, 0, warmupSeconds));
    }
  }
}
