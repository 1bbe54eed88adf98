package io.troupe.bench.engines;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.ReadContest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a replica pays for an event on each engine, while its state grows. */
@Command(
    name = "engines",
    description =
        "CPU that a replica takes to apply or to read an event, on RocksDB and on native LevelDB.")
public final class EnginesBenchmark extends Benchmark {
  /** The values of {@code troupe.sharding.state.engine}. */
  public static final List<String> ENGINES = List.of("rocksdb", "leveldb");

  @Option(names = "--engines", split = ",", description = "Ratios are to the last.")
  private List<String> engines = ENGINES;

  @Option(names = "--gigabytes", description = "Size of all events, on each engine.")
  private double gigabytes = 2.5;

  @Option(names = "--steps", description = "The engines take so many turns to that size.")
  private int steps = 5;

  @Option(
      names = "--rounds",
      description = "Medians count. Without --reads, each begins with empty databases.")
  private int rounds = 3;

  @Option(
      names = "--reads",
      description = "Measure replays and the build of a view instead, beside a scan of PostgreSQL.")
  private boolean isReads;

  @Option(
      names = "--events-in-write",
      description = "With --reads: 1, 2, 5 or all 10 of an entity's events are written together.")
  private int eventsInWrite = 10;

  @Option(
      names = "--builds",
      split = ",",
      description = "With --reads: troupe, or directories whose classes replace its classes.")
  private List<String> builds = List.of(Release.PRESENT);

  /** A step of an engine, which is given by its place in {@code --engines}. */
  private record Key(int engine, int step) {}

  private final Map<Key, List<MeasuredRun>> turns = new HashMap<>();

  @Override
  protected boolean run() throws IOException {
    requireAmong(ENGINES, "--engines", engines);
    require(gigabytes > 0, "--gigabytes", gigabytes, "must be above 0");
    requireAtLeast(1, "--steps", List.of(steps));
    requireAtLeast(1, "--rounds", List.of(rounds));
    require(
        eventsInWrite > 0 && 10 % eventsInWrite == 0,
        "--events-in-write",
        eventsInWrite,
        "must be 1, 2, 5 or 10");
    for (String build : builds) {
      require(
          build.equals(Release.PRESENT) || Release.isOtherBuild(build),
          "--builds",
          build,
          "is not troupe, and no path of a directory");
      requireAvailableCommit("--builds", build);
    }
    ForkedJvm.Options forks =
        new ForkedJvm.Options(List.of("-Xmx512m", "-XX:+UseG1GC"), scratch(), Optional.empty());
    try {
      if (isReads) {
        System.out.print(
            new ReadContest(forks, gigabytes, eventsInWrite).run(engines, builds, rounds));
        return true;
      }
      for (int round = 0; round < rounds; round++) {
        fill(forks, round);
      }
    } catch (RunFailed failed) {
      System.err.println(failed.getMessage());
      return false;
    }
    System.out.print(table());
    return true;
  }

  private void fill(ForkedJvm.Options forks, int round) throws RunFailed, IOException {
    List<ForkedJvm> jvms = new ArrayList<>();
    for (String engine : engines) {
      jvms.add(
          new ForkedJvm(
              forks,
              engine + "-" + jvms.size(),
              List.of(),
              ForkedJvm.CLASS_PATH,
              EngineMain.class,
              List.of(engine)));
    }
    for (int step = 1; step <= steps; step++) {
      for (int turn = 0; turn < jvms.size(); turn++) {
        int engine = (round + step + turn) % jvms.size();
        MeasuredRun run = jvms.get(engine).ask(String.valueOf(gigabytes / steps));
        System.err.printf("%s, step %d of %d: %s%n", engines.get(engine), step, steps, run);
        runs(engine, step).add(run);
      }
    }
    for (ForkedJvm jvm : jvms) {
      jvm.close();
    }
  }

  private List<MeasuredRun> runs(int engine, int step) {
    return turns.computeIfAbsent(new Key(engine, step), key -> new ArrayList<>());
  }

  private Table table() {
    int last = engines.size() - 1;
    Table table =
        new Table()
            .text("engine")
            .column("up to GB", "%.2f")
            .column("events/s", "%,.0f")
            .column("µs of CPU for an event", "%.1f")
            .column("CPU against " + engines.get(last))
            .column("% compiling", "%.0f");
    for (int engine = 0; engine <= last; engine++) {
      for (int step = 1; step <= steps; step++) {
        List<MeasuredRun> own = runs(engine, step);
        table.row(
            engines.get(engine),
            gigabytes * step / steps,
            Sample.of(own, Figure.RATE).median(),
            Sample.of(own, Figure.CPU_MICROS).median(),
            Sample.ofRatios(own, runs(last, step), Figure.CPU_MICROS).medianAndRange(),
            Sample.of(own, Figure.COMPILING_PERCENT).median());
      }
    }
    return table;
  }
}
