package io.troupe.bench;

import io.troupe.bench.LoadDriver.Measured;
import io.troupe.bench.troupe.ManyGroups;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes one run with many groups in this JVM. {@link GroupsBenchmark} forks it. */
@Command(name = "groups-cell", hidden = true, description = "One run; started by 'groups'.")
final class GroupsCellCommand implements Callable<Integer> {
  /** A full collection stops all three nodes, and their groups wake after it. */
  private static final double AFTER_COLLECTION_SECONDS = 2;

  /** The load has run for so long again when a node stops. */
  private static final double BEFORE_STOP_SECONDS = 3;

  /** A start is given up after so long, and a further 20 ms for each group. */
  private static final long START_SECONDS_MAX = 100;

  private static final Duration CATCH_UP = Duration.ofMinutes(1);

  private record Stop(double seconds, int notHandedOver) {}

  @Option(names = "--system", required = true)
  private String name = "";

  @Option(names = "--idle", required = true)
  private int idleSeconds;

  @Option(names = "--value", required = true)
  private int valueBytes;

  @Option(names = "--groups", required = true)
  private int groups;

  @Option(names = "--outstanding", required = true)
  private int outstanding;

  @Option(names = "--rest", required = true)
  private int restSeconds;

  @Mixin private CellRun run = new CellRun();

  @Override
  public Integer call() throws InterruptedException, IOException {
    return run.run(name, this::measure);
  }

  /** The groups end with this JVM: some systems need minutes to close a thousand. */
  private MeasuredRun measure() throws InterruptedException {
    long began = System.nanoTime();
    ReplicatedGroups system = start();
    double startSeconds = secondsSince(began);
    long heap = liveMebibytes();
    pause(restSeconds);
    ResourceUse before = ResourceUse.now();
    pause(idleSeconds);
    ResourceUse idle = ResourceUse.now().minus(before);
    try (LoadDriver driver = new LoadDriver(system)) {
      return (system instanceof ManyGroups troupe
              ? loadAndStop(troupe, driver)
              : load(system, driver))
          .with(Figure.START_SECONDS, startSeconds)
          .with(Figure.IDLE_PERCENT, 100.0 * idle.cpuNanos() / idle.wallNanos())
          .with(Figure.USED_MEBIBYTES, heap);
    }
  }

  private ReplicatedGroups start() throws InterruptedException {
    ClusterSpec spec = ClusterSpec.onFreePorts(run.measuredDirectory());
    FutureTask<ReplicatedGroups> start =
        new FutureTask<>(() -> Systems.groupsOf(name).start(spec, groups));
    new Thread(start, "start-groups").start();
    long patience = START_SECONDS_MAX + groups / 50;
    try {
      return start.get(patience, TimeUnit.SECONDS);
    } catch (TimeoutException late) {
      throw new IllegalStateException("the groups did not start in " + patience + " s", late);
    } catch (ExecutionException failed) {
      throw new IllegalStateException("the groups did not start", failed.getCause());
    }
  }

  private MeasuredRun load(ReplicatedGroups system, LoadDriver driver) throws InterruptedException {
    Measured measured =
        driver.run(new Cell(valueBytes, outstanding), run.warmupSeconds(), run.seconds());
    driver.reasons().forEach(why -> System.err.println("a write did not succeed: " + why));
    if (!measured.drained()) {
      throw new IllegalStateException("some writes were never answered");
    }
    long loadedHeap = liveMebibytes();
    pause(AFTER_COLLECTION_SECONDS);
    requireNone(system.missing(CATCH_UP));
    return MeasuredRun.of(
            measured.latencies().getTotalCount(),
            measured.latencies(),
            measured.used(),
            system.settings())
        .with(Figure.LOADED_MEBIBYTES, loadedHeap)
        .with(
            Figure.TROUBLED, driver.written().refused().size() + driver.written().unknown().size());
  }

  private MeasuredRun loadAndStop(ManyGroups system, LoadDriver driver)
      throws InterruptedException {
    system.findLeaders();
    MeasuredRun loaded = load(system, driver);
    Stop stop =
        driver.during(new Cell(valueBytes, outstanding), BEFORE_STOP_SECONDS, () -> stop(system));
    return loaded
        .with(Figure.MOST_LED, system.mostLed())
        .with(Figure.STOP_SECONDS, stop.seconds())
        .with(Figure.NOT_HANDED_OVER, stop.notHandedOver());
  }

  private static Stop stop(ManyGroups system) {
    long began = System.nanoTime();
    int notHandedOver = system.stop(0);
    return new Stop(secondsSince(began), notHandedOver);
  }

  private static long liveMebibytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
  }

  private static void requireNone(long missing) {
    if (missing > 0) {
      throw new IllegalStateException(missing + " acknowledged writes are missing");
    }
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private static void pause(double seconds) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep((long) (seconds * 1e9));
  }
}
