package io.troupe.bench.size;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Share;
import io.troupe.bench.events.Store;
import io.troupe.bench.size.Report.Line;
import io.troupe.persistence.Directories;
import io.troupe.testkit.multijvm.Waiting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One of the two stores, in a directory that may outlive the run. The rows that go through the
 * application are here, as they are the same for both.
 */
abstract class Side {
  /** PostgreSQL's programs get so many jobs, and both sides read so many tags at a time. */
  static final int JOBS = 2;

  static final int RATE_BESIDE_REPLAY = 200;

  /** Reads warm the JVMs up with so many events. */
  static final int WARMUP_EVENTS = 50_000;

  private static final int WARM_RECOVERIES = 300;
  private static final int COLD_RECOVERIES = 200;
  private static final int RECOVERIES_AFTER_DROP = 20;

  /** A part of a run. */
  interface Work {
    void run() throws RunFailed, IOException;
  }

  final Plan plan;
  final Dataset data;
  final Path directory;
  private final Store store;
  private final Report report;
  private boolean areCallersWarm;
  private boolean areRecoveriesWarm;

  Side(Store store, Plan plan, Path directory, Report report) {
    this.store = store;
    this.plan = plan;
    this.data = plan.data();
    this.directory = directory;
    this.report = report;
  }

  /** Fills the store unless it is full, and measures the chosen rows. */
  abstract void measure() throws RunFailed, IOException;

  final void report(Line line, double value) {
    report.add(store, line, value);
  }

  /** Measures some work, and the callers beside it. */
  final void measureBesideCallers(String name, SizeNodes nodes, int rate, Work work)
      throws RunFailed, IOException {
    double[] seconds = {0};
    ClosedLoop.Done asks =
        besideCallers(nodes, rate, () -> seconds[0] = time(name + " beside callers", work));
    report.addWorkBesideCallers(name, rate, seconds[0], asks);
  }

  /** Returns the seconds of some work, and prints how much of the cores other processes took. */
  final double time(String name, Work work) throws RunFailed, IOException {
    return Rounds.<String>withOthers(
            _ -> {
              long began = System.nanoTime();
              work.run();
              return MeasuredRun.NONE.with(Figure.SECONDS, (System.nanoTime() - began) / 1e9);
            })
        .of(store + ", " + name)
        .get(Figure.SECONDS);
  }

  final Path backup() {
    return directory.resolve("backup");
  }

  private Path backupMark() {
    return directory.resolve("backup-is-whole");
  }

  /** A restore takes the kept backup, if there is one. */
  final boolean needsBackup() {
    return plan.has(Row.BACKUP) || (plan.has(Row.RESTORE) && Files.notExists(backupMark()));
  }

  final void replaceBackup(Work work) throws RunFailed, IOException {
    Files.deleteIfExists(backupMark());
    Directories.deleteAll(backup());
    Files.createDirectory(backup());
    work.run();
    Files.createFile(backupMark());
  }

  static double gigabytesIn(File file) {
    return file.isDirectory()
        ? Stream.ofNullable(file.listFiles())
            .flatMap(Stream::of)
            .mapToDouble(Side::gigabytesIn)
            .sum()
        : file.length() / 1e9;
  }

  final void requireAllEvents(long checksum) throws RunFailed {
    require(
        checksum == data.checksum(_ -> true),
        "the events that were read are not those of the fill");
  }

  final void require(boolean isRight, String otherwise) throws RunFailed {
    if (!isRight) {
      throw new RunFailed(store + ": " + otherwise);
    }
  }

  /** Measures the rows with callers, and the warm recoveries. */
  final void measureApplication(SizeNodes nodes) throws RunFailed, IOException {
    if (plan.has(Row.WARM)) {
      int count = Math.min(WARM_RECOVERIES, data.longEntities() / 2);
      warmUpRecoveries(nodes, count);
      report(Line.WARM, medianMillis(List.of(nodes.ask(0, Step.WAKE, 0, count))));
    }
    if (plan.has(Row.WRITES)) {
      reportP99(Line.WRITES_P99, besideCallers(nodes, plan.rate(), () -> pause(plan.seconds())));
    }
    if (plan.has(Row.REPLAY)) {
      int events = plan.replayed();
      replay(nodes, events / 10);
      reportP99(
          Line.REPLAY_P99,
          besideCallers(
              nodes,
              RATE_BESIDE_REPLAY,
              () -> report(Line.REPLAY, time("replay", () -> replay(nodes, events)))));
    }
  }

  private void reportP99(Line line, ClosedLoop.Done asks) {
    report(line, asks.latencies().getValueAtPercentile(99) / 1e6);
    report(Line.FAILED, (double) asks.failures());
  }

  private static void replay(SizeNodes nodes, int events) throws RunFailed, IOException {
    nodes.askAll(Step.BEGIN_REPLAY, Math.ceilDiv(events, Dataset.TAGS));
    nodes.askAll(Step.END_REPLAY);
  }

  /** Returns the asks of the first node's callers during some work. */
  private ClosedLoop.Done besideCallers(SizeNodes nodes, int rate, Work work)
      throws RunFailed, IOException {
    warmUpCallers(nodes);
    nodes.ask(0, Step.CALL, rate);
    work.run();
    return Share.sum(List.of(nodes.ask(0, Step.CALL, 0)));
  }

  /** The rate grows, as cold JVMs would otherwise begin with a backlog. */
  final void warmUpCallers(SizeNodes nodes) throws RunFailed, IOException {
    if (!areCallersWarm) {
      areCallersWarm = true;
      nodes.ask(0, Step.WARM_UP, data.longEntities(), RECOVERIES_AFTER_DROP, 0);
      for (int rate : List.of(plan.rate() / 4, plan.rate() / 2, plan.rate(), plan.rate())) {
        nodes.ask(0, Step.CALL, rate);
        pause(plan.warmupSeconds() / 4.0);
      }
      nodes.ask(0, Step.CALL, 0);
    }
  }

  private static void pause(double seconds) {
    Waiting.pause((long) (seconds * Duration.ofSeconds(1).toNanos()));
  }

  private void warmUpRecoveries(SizeNodes nodes, int entities) throws RunFailed, IOException {
    nodes.ask(0, Step.WARM_UP, 0, entities, areRecoveriesWarm ? 0 : plan.warmupSeconds() / 3);
    areRecoveriesWarm = true;
  }

  /** Wakes long entities that no other row has woken. Leaves the kernel's cache empty. */
  final void measureColdRecoveries(SizeNodes nodes, Path files) throws RunFailed, IOException {
    int from = data.longEntities() / 2;
    int end = Math.min(from + COLD_RECOVERIES, data.longEntities());
    warmUpRecoveries(nodes, Math.min(from, RECOVERIES_AFTER_DROP));
    List<MeasuredRun> shares = new ArrayList<>();
    for (int first = from; first < end; first += RECOVERIES_AFTER_DROP) {
      PageCache.forget(files.toFile());
      shares.add(nodes.ask(0, Step.WAKE, first, Math.min(RECOVERIES_AFTER_DROP, end - first)));
    }
    report(Line.COLD, medianMillis(shares));
  }

  private double medianMillis(List<MeasuredRun> shares) throws RunFailed {
    ClosedLoop.Done recoveries = Share.sum(shares);
    require(recoveries.failures() == 0, "a recovery has failed, or has given another state");
    return recoveries.latencies().getValueAtPercentile(50) / 1e6;
  }
}
