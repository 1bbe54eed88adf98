package io.troupe.bench.group;

import io.troupe.bench.driver.Cell;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Measured;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Comparison;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.troupe.ManyGroups;
import io.troupe.bench.troupe.TroupeGroup;
import io.troupe.protocols.raft.RaftSettings;
import io.troupe.testkit.multijvm.Waiting;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what groups cost that do nothing, and how fast many are together. */
@Command(
    name = "groups",
    description = {
      "Many replicated groups on the same three nodes in one JVM: how long they take to start,"
          + " what",
      "they cost while nobody writes, how fast they are together, and how long a node takes to"
          + " stop."
    })
public final class GroupsBenchmark extends Comparison {
  /** A full collection stops all three nodes, and their groups wake after it. */
  private static final Duration AFTER_COLLECTION = Duration.ofSeconds(2);

  /** The load has run for so long again when a node stops. */
  private static final Duration BEFORE_STOP = Duration.ofSeconds(3);

  /** A start is given up after so long, and a further 20 ms for each group. */
  private static final long MAX_START_SECONDS = 100;

  private static final List<Figure> FIGURES =
      List.of(
          Figure.START_SECONDS,
          Figure.IDLE_PERCENT,
          Figure.USED_MEBIBYTES,
          Figure.THREADS,
          Figure.RATE,
          Figure.P50_MILLIS,
          Figure.P99_MILLIS,
          Figure.CPU_MICROS,
          Figure.TROUBLED,
          Figure.LOADED_MEBIBYTES,
          Figure.STOP_SECONDS,
          Figure.NOT_HANDED_OVER,
          Figure.MOST_LED,
          Figure.COMPILING_PERCENT,
          Figure.OTHERS_PERCENT);

  @Option(
      names = "--systems",
      split = ",",
      description = "What to measure. If a rival fails, the others go on.")
  private List<String> systems = Systems.names();

  @Option(names = "--groups", split = ",", description = "How many.")
  private List<Integer> groups = List.of(1, 10, 100, 1000);

  @Option(names = "--outstanding", description = "Writes under way at a time, over all groups.")
  private int outstanding = 1024;

  @Option(names = "--value", description = "Bytes of each write, a multiple of 8.")
  private int valueBytes = 128;

  @Option(
      names = "--rest",
      description =
          "Seconds of rest before the idle groups are measured. The JVM compiles now and then for"
              + " about 300.")
  private int restSeconds = 15;

  @Option(
      names = "--idle",
      description =
          "Seconds in which the idle groups are measured. Troupe's leaders have one heartbeat a"
              + " minute.")
  private int idleSeconds = (int) RaftSettings.REST_INTERVAL.toSeconds();

  public GroupsBenchmark() {
    super(10, 30, 1);
  }

  @Override
  protected void checkOptions() {
    requireAmong(Systems.names(), "--systems", systems);
    requireAtLeast(1, "--groups", groups);
    requireAtLeast(1, "--outstanding", List.of(outstanding));
    requireValueSizes("--value", List.of(valueBytes));
    requireAtLeast(0, "--rest", List.of(restSeconds));
    requireAtLeast(1, "--idle", List.of(idleSeconds));
  }

  @Override
  protected boolean mayFail(String contestant) {
    return !contestant.equals(TroupeGroup.NAME);
  }

  @Override
  protected Plan plan() {
    List<Cell> cells = new ArrayList<>();
    for (int count : groups) {
      cells.add(Cell.of(List.of(count, outstanding), (name, data) -> measure(name, data, count)));
    }
    return new Plan(
        "Three nodes in one JVM over loopback; the groups were idle, then written to, "
            + valueBytes
            + " B each. In the runs of the table no acknowledged write was missing.",
        systems,
        List.of("groups", "outstanding"),
        cells,
        FIGURES,
        List.of(new Ratio(Figure.RATE, TroupeGroup.NAME)));
  }

  /** The groups end with this JVM: some systems need minutes to close a thousand. */
  private MeasuredRun measure(String name, Path directory, int count) {
    long beganNanos = System.nanoTime();
    ReplicatedGroups system = start(name, ClusterSpec.onFreePorts(directory), count);
    double startSeconds = (System.nanoTime() - beganNanos) / 1e9;
    long heap = liveMebibytes();
    Waiting.pause(TimeUnit.SECONDS.toNanos(restSeconds));
    ResourceUse idle = ResourceUse.during(idleSeconds);
    LoadDriver driver = new LoadDriver(system);
    return (system instanceof ManyGroups troupe
            ? loadAndStop(troupe, driver)
            : load(system, driver))
        .with(Figure.START_SECONDS, startSeconds)
        .with(Figure.IDLE_PERCENT, 100.0 * idle.cpuNanos() / idle.wallNanos())
        .with(Figure.USED_MEBIBYTES, heap);
  }

  private static ReplicatedGroups start(String name, ClusterSpec cluster, int count) {
    long patience = MAX_START_SECONDS + count / 50;
    try {
      return CompletableFuture.supplyAsync(
              () -> Systems.groupsOf(name).start(cluster, count),
              task -> new Thread(task, "start-groups").start())
          .orTimeout(patience, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException e) {
      throw new IllegalStateException(
          "the groups did not start in " + patience + " s", e.getCause());
    }
  }

  private MeasuredRun load(ReplicatedGroups system, LoadDriver driver) {
    Measured measured = driver.run(valueBytes, outstanding, warmupSeconds, seconds);
    driver.reasons().forEach(why -> System.err.println("a write did not succeed: " + why));
    long loadedHeap = liveMebibytes();
    Waiting.pause(AFTER_COLLECTION.toNanos());
    system.requireNoneMissing();
    return measured
        .figures(system.settings())
        .with(Figure.LOADED_MEBIBYTES, loadedHeap)
        .with(Figure.TROUBLED, driver.troubled());
  }

  private MeasuredRun loadAndStop(ManyGroups system, LoadDriver driver) {
    system.findLeaders();
    MeasuredRun loaded = load(system, driver);
    ClosedLoop loop = driver.start(valueBytes, outstanding);
    Waiting.pause(BEFORE_STOP.toNanos());
    long beganNanos = System.nanoTime();
    int notHandedOver = system.stop(0);
    double stopSeconds = (System.nanoTime() - beganNanos) / 1e9;
    loop.stop();
    return loaded
        .with(Figure.MOST_LED, system.mostLed())
        .with(Figure.STOP_SECONDS, stopSeconds)
        .with(Figure.NOT_HANDED_OVER, notHandedOver);
  }

  private static long liveMebibytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
  }
}
