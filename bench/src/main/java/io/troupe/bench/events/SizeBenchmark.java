package io.troupe.bench.events;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ProcessUse;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.engines.EnginesBenchmark;
import io.troupe.bench.events.SizeMain.Step;
import io.troupe.persistence.Directories;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what must not grow with a store, on one that is kept between runs. Needs Linux. */
@Command(
    name = "size",
    description = {
      "Fills one node or three, each with a heap of 512 MB, and keeps the store for later runs.",
      "Then measures writes to old entities, a restart, an absence, a refill, an erasure,",
      "a backup and its restore."
    })
public final class SizeBenchmark extends Benchmark {
  /** The measurements, in their order. One node has no absence and no refill. */
  enum Task {
    WRITE,
    WAKE,
    RESTART,
    ABSENCE,
    REFILL,
    BUSY_REFILL,
    ERASE,
    BACKUP,
    COMPARE,
    RESTORE
  }

  private static final int WOKEN = 500;

  /** The state, its merges and the journal; and what Troupe wants to stay free. */
  private static final double ROOM_PER_GIGABYTE = 1.6;

  private static final double BACKUP_PER_GIGABYTE = 1.2;
  private static final double SPARE_GIGABYTES = 6;

  @Option(names = "--nodes", description = "1 or 3. Each has all shards.")
  private int nodes = 3;

  @Option(names = "--gigabytes", description = "Of all events: a million for each gigabyte.")
  private double gigabytes = 0.5;

  @Option(names = "--engine", description = "Of the shards' state: leveldb or rocksdb.")
  private String engine = "leveldb";

  @Option(
      names = "--base-backup",
      description = "Only measure pg_basebackup of as many events, to compare a refill with.")
  private boolean isBaseBackup;

  @Option(
      names = "--pg-restore",
      description = "Only measure pg_dump and pg_restore of as many events.")
  private boolean isPgRestore;

  @Option(names = "--stores", description = "The directory in which filled stores are kept.")
  private Path stores = Release.CHECKOUT.resolve("bench/target/stores");

  @Option(names = "--then", split = ",", description = "What is measured on the full store.")
  private List<Task> tasks = List.of(Task.values());

  @Option(names = "--rate", description = "Events a second that callers write to old entities.")
  private int rate = 500;

  @Option(names = "--seconds", description = "Of the writes, after as many to warm up.")
  private int seconds = 60;

  @Option(names = "--away", description = "Seconds of writes that the absent node misses.")
  private int away = 300;

  @Option(
      names = "--jvm",
      split = " ",
      description = "Further flags of the nodes' JVMs, in one argument.")
  private List<String> jvmFlags = List.of();

  @Option(
      names = "--jfr",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Record each JVM that stops in order into this directory.")
  private Optional<Path> recordings = Optional.empty();

  private boolean isRight = true;

  @Override
  protected boolean run() throws IOException {
    require(nodes == 1 || nodes == 3, "--nodes", nodes, "must be 1 or 3");
    require(
        gigabytes >= 0.01 && gigabytes <= 10_000,
        "--gigabytes",
        gigabytes,
        "must be from 0.01 to 10,000");
    requireAmong(EnginesBenchmark.ENGINES, "--engine", List.of(engine));
    requireAtLeast(1, "--rate", List.of(rate));
    requireAtLeast(1, "--seconds", List.of(seconds));
    requireAtLeast(1, "--away", List.of(away));
    createWritableDirectory("--stores", stores);
    Path directory = stores.toAbsolutePath().resolve(engine + "-" + nodes + "-" + gigabytes);
    KeptBackup backup = new KeptBackup(directory.resolveSibling("backup-" + gigabytes));
    Set<Task> onFilled = EnumSet.copyOf(tasks);
    boolean restores = onFilled.remove(Task.RESTORE);
    if (restores && !backup.exists()) {
      onFilled.add(Task.BACKUP);
    }
    Path restored = directory.resolveSibling("restored");
    Directories.deleteAll(restored); // of a run that was killed
    double store = nodes * (ROOM_PER_GIGABYTE * gigabytes + 1);
    requireRoom(
        (onFilled.isEmpty() ? 0 : store - FillMain.gigabytesIn(directory.toFile()))
            + (onFilled.contains(Task.BACKUP)
                ? BACKUP_PER_GIGABYTE * gigabytes - backup.gigabytes()
                : 0)
            + (restores ? store : 0));
    if (recordings.isPresent()) {
      Files.createDirectories(recordings.get());
    }
    if (isBaseBackup) {
      System.out.printf("- %s.%n", BaseBackup.measure(scratch(), entities()));
    }
    if (isPgRestore) {
      System.out.printf("- %s.%n", DumpAndRestore.measure(scratch(), entities()));
    }
    if (isBaseBackup || isPgRestore) {
      return true;
    }
    ForkedJvm.Options forks = new ForkedJvm.Options(jvmFlags, scratch(), recordings);
    try {
      if (!onFilled.isEmpty()) {
        fillAndMeasure(directory, forks, onFilled, backup);
      }
      if (restores) {
        restore(restored, forks, backup);
      }
      return isRight;
    } catch (RunFailed failed) {
      System.err.println("\n" + failed.getMessage());
      return false;
    }
  }

  private int entities() {
    return SizedStore.entitiesOf(gigabytes);
  }

  private void requireRoom(double usedGigabytes) {
    double needed = usedGigabytes + SPARE_GIGABYTES;
    require(
        stores.toFile().getUsableSpace() / 1e9 >= needed,
        "--stores",
        stores,
        "needs %.0f GB free".formatted(needed));
  }

  private void fillAndMeasure(
      Path directory, ForkedJvm.Options forks, Set<Task> chosen, KeptBackup backup)
      throws IOException, RunFailed {
    int entities = entities();
    try (SizedStore first = new SizedStore(directory, 1, engine, entities, forks);
        SizedStore store = new SizedStore(directory, nodes, engine, entities, forks)) {
      if (nodes > 1 && first.filled() < entities) { // copies cost far less than writes
        first.startAll();
        fill(first, entities);
        first.stop(0);
      }
      store.startAll();
      fill(store, entities);
      System.out.printf("- The state of a node has %.2f GB.%n", store.stateGigabytes(0));
      for (Task task : chosen) {
        measure(task, store, backup);
      }
    }
  }

  private void restore(Path directory, ForkedJvm.Options forks, KeptBackup backup)
      throws IOException, RunFailed {
    try (SizedStore store = new SizedStore(directory, nodes, engine, entities(), forks)) {
      store.startForRestore();
      JobCost cost = backup.restore(store);
      double state = store.stateGigabytes(0);
      System.out.printf(
          "- a restore takes %.0f s. A node has %.2f GB of state, and writes %.2f times as much."
              + " All nodes use %.1f s of CPU for each GB of that state: %s.%n",
          cost.seconds(),
          state,
          cost.use().writtenBytes() / 1e9 / nodes / state,
          cost.use().cpuSeconds() / state,
          cost.use().describe());
      System.out.printf("- %s.%n", backup.check(store, entities()));
      if (recordings.isPresent()) {
        store.stop(0);
      }
    } finally {
      Directories.deleteAll(directory);
    }
  }

  private void measure(Task task, SizedStore store, KeptBackup backup)
      throws IOException, RunFailed {
    if (nodes == 1
        && EnumSet.of(Task.ABSENCE, Task.REFILL, Task.BUSY_REFILL, Task.COMPARE).contains(task)) {
      return;
    }
    ResourceUse before = ResourceUse.now();
    String result =
        switch (task) {
          case WRITE -> write(store);
          case WAKE -> "a sleeping entity answers: " + latencies(store.ask(0, Step.WAKE, WOKEN));
          case RESTART -> restart(store);
          case ABSENCE -> absence(store);
          case REFILL -> refill(store);
          case BUSY_REFILL -> busyRefill(store);
          case ERASE -> erase(store);
          case BACKUP -> backup.take(store);
          case COMPARE -> compare(store);
          case RESTORE -> throw new IllegalArgumentException("a restore needs empty nodes");
        };
    System.out.printf(
        "- %s. The machine was %.0f %% busy, with a load of %.0f.%n",
        result,
        100 * ResourceUse.now().minus(before).shareOfOthers(),
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
  }

  private void fill(SizedStore store, int entities) throws IOException, RunFailed {
    ProcessUse before = store.use();
    int first = store.filled();
    store.fill();
    if (first < entities) {
      System.out.printf(
          "- %,d events were stored: %s.%n",
          (long) (entities - first) * SizeMain.EVENTS_EACH, store.use().minus(before).describe());
    }
  }

  private String write(SizedStore store) throws IOException, RunFailed {
    store.ask(0, Step.BEGIN, rate);
    count(store.ask(0, Step.END, (long) rate * seconds));
    ProcessUse before = store.use();
    String latencies = latencies(store.ask(0, Step.WRITE, rate, seconds));
    String cost = store.use().minus(before).describe();
    return "%d writes a second for %d s: %s; %s. The live heap has %.0f MiB"
        .formatted(
            rate, seconds, latencies, cost, store.ask(0, Step.HEAP).get(Figure.USED_MEBIBYTES));
  }

  private String restart(SizedStore store) throws IOException, RunFailed {
    int node = nodes - 1;
    store.stop(node);
    long began = System.nanoTime();
    store.start(node);
    store.ask(node, Step.WHOLE);
    return "a restart takes %.0f s: %s"
        .formatted(secondsSince(began), store.useOf(node).describe());
  }

  /** The writes end before the node returns, so that it writes only for what it has missed. */
  private String absence(SizedStore store) throws IOException, RunFailed {
    int node = nodes - 1;
    store.settle();
    store.stop(node);
    ProcessUse beforeOfOther = store.useOf(1);
    store.ask(0, Step.BEGIN, rate);
    MeasuredRun missed = store.ask(0, Step.END, (long) rate * away);
    double missedBytes = missed.get(Figure.VERIFIED) * SizeMain.EVENT_BYTES;
    double heap = store.ask(0, Step.HEAP).get(Figure.USED_MEBIBYTES);
    try (WatchService snapshots = watchSnapshots(store.directoryOf(node))) {
      long began = System.nanoTime();
      store.start(node);
      store.askAll(Step.WHOLE);
      double took = secondsSince(began);
      store.settle();
      ProcessUse use = store.useOf(node);
      return ("a node misses %.0f MB (%.0f a second: %s; %.0f MiB of live heap on another), and is"
              + " back after %.0f s with %d copies: %s, which is %.1f times as much. A node"
              + " that stayed has written %.1f times as much")
          .formatted(
              missedBytes / 1e6,
              missed.get(Figure.RATE),
              latencies(missed),
              heap,
              took,
              copies(snapshots),
              use.describe(),
              use.writtenBytes() / missedBytes,
              store.useOf(1).minus(beforeOfOther).writtenBytes() / missedBytes);
    }
  }

  private static WatchService watchSnapshots(Path node) throws IOException {
    WatchService watch = FileSystems.getDefault().newWatchService();
    try (Stream<Path> groups = Files.list(node.resolve("snapshots"))) {
      for (Path shard :
          groups.filter(it -> it.getFileName().toString().startsWith("shard")).toList()) {
        shard.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
      }
    }
    return watch;
  }

  /** Lost events count as copies. */
  private static long copies(WatchService snapshots) {
    long copies = 0;
    for (WatchKey key = snapshots.poll(); key != null; key = snapshots.poll()) {
      copies +=
          key.pollEvents().stream()
              .filter(it -> it.context() == null || it.context().toString().endsWith(".snapshot"))
              .count();
    }
    return copies;
  }

  private String refill(SizedStore store) throws IOException, RunFailed {
    int node = nodes - 1;
    JobCost cost = store.refillLastNode();
    double state = store.stateGigabytes(node); // older nodes may have tables that are replaced
    return ("a refill takes %.0f s. The node writes %.2f times the state. All nodes use %.1f s of"
            + " CPU for each GB of state: %s")
        .formatted(
            cost.seconds(),
            store.useOf(node).writtenBytes() / 1e9 / state,
            cost.use().cpuSeconds() / state,
            cost.use().describe());
  }

  private String busyRefill(SizedStore store) throws IOException, RunFailed {
    int node = nodes - 1;
    store.stop(node);
    Directories.deleteAll(store.directoryOf(node));
    store.ask(0, Step.BEGIN, rate);
    long began = System.nanoTime();
    store.start(node);
    store.ask(node, Step.STARTED);
    store.ask(0, Step.REPLACE, SizedStore.idOf(node));
    store.askAll(Step.WHOLE);
    double took = secondsSince(began);
    MeasuredRun writes = store.ask(0, Step.END, 0);
    return "beside %.0f writes a second, a refill takes %.0f s: %s"
        .formatted(writes.get(Figure.RATE), took, latencies(writes));
  }

  private String erase(SizedStore store) throws IOException, RunFailed {
    store.settle();
    ProcessUse before = store.use();
    double took = store.ask(0, Step.ERASE).get(Figure.SECONDS);
    return "an erasure takes %.0f s: %s".formatted(took, store.use().minus(before).describe());
  }

  private String compare(SizedStore store) throws IOException, RunFailed {
    store.askAll(Step.WHOLE);
    store.askAll(Step.FLUSH);
    store.close();
    List<Long> copies = store.checksums(nodes - 1);
    boolean areEqual = copies.equals(store.checksums(0)) && !copies.contains(0L);
    isRight &= areEqual;
    return areEqual
        ? "each shard of the last node has the checksum of the first node's"
        : "THE SHARDS DIFFER";
  }

  private long count(MeasuredRun run) {
    long failed = (long) run.get(Figure.TROUBLED);
    isRight &= failed == 0;
    return failed;
  }

  private String latencies(MeasuredRun run) {
    return "p50 %.1f ms, p99 %.1f ms, %d failed"
        .formatted(run.get(Figure.P50_MILLIS), run.get(Figure.P99_MILLIS), count(run));
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
