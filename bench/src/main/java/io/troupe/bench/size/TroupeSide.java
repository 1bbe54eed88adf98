package io.troupe.bench.size;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.ProcessUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.events.Application;
import io.troupe.bench.events.Deployment;
import io.troupe.bench.events.Store;
import io.troupe.bench.size.Report.Line;
import io.troupe.persistence.Directories;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Three nodes of Troupe. The first is filled alone, as snapshot transfers cost far less than
 * writes.
 */
final class TroupeSide extends Side {
  private static final int NODES = ClusterSpec.NODES;
  private static final int LAST = NODES - 1;
  private static final int SAMPLED_ENTITIES = 100;
  private static final String BY_FIRST = "founding-nodes = [%s], replicas = 1".formatted(idOf(0));
  private static final String FOR_RESTORE =
      "founding-nodes = %s, bootstrap = command"
          .formatted(IntStream.range(0, NODES).mapToObj(TroupeSide::idOf).toList());

  /** The state has no log, so these threads write all of its files. */
  private static final String ENGINE_THREADS = "rocksdb";

  /** Has what the fill has written for each byte. It is written last, and so marks a full store. */
  private final Path filled = directory.resolve("filled");

  private double peakMebibytes;

  TroupeSide(Plan plan, Path directory, Report report) {
    super(Store.TROUPE, plan, directory, report);
  }

  private static String idOf(int node) {
    return "node-" + node;
  }

  @Override
  void measure() throws RunFailed, IOException {
    boolean isFull = Files.exists(filled);
    if (!isFull || needsBackup() || plan.rows().stream().anyMatch(row -> row != Row.RESTORE)) {
      try (SizeNodes nodes = new SizeNodes(Store.TROUPE, "troupe", keptSpec(isFull), plan)) {
        if (isFull) {
          startAll(nodes, BY_FIRST);
          nodes.askAll(Step.WHOLE);
        } else {
          fill(nodes);
        }
        measureOn(nodes);
        peakMebibytes = nodes.peakMebibytesBesideHeap();
      }
    }
    if (plan.has(Row.RESTORE)) {
      restore();
    }
    report(Line.MEMORY, peakMebibytes);
  }

  /** The nodes remember each other's ports. */
  private ClusterSpec keptSpec(boolean isFull) throws IOException {
    Path ports = directory.resolve("ports");
    if (!isFull) {
      Directories.deleteAll(directory);
      Files.createDirectories(directory);
      Files.write(ports, FreePorts.take(NODES).stream().map(String::valueOf).toList());
    }
    return new ClusterSpec(
        directory.resolve("nodes"),
        Files.readAllLines(ports).stream().map(Integer::valueOf).toList());
  }

  private static void startAll(SizeNodes nodes, String bootstrap) throws IOException {
    for (int node = 0; node < NODES; node++) {
      nodes.start(node, settings(nodes.spec(), node, bootstrap));
    }
  }

  private static String settings(ClusterSpec seeds, int node, String bootstrap) {
    return Application.settings(new Deployment(Store.TROUPE, NODES, 0), seeds, Optional.empty())
        + """
        pekko.cluster.min-nr-of-members = 1
        troupe { node-id = %s, data-dir = "%s" }
        troupe.sharding { %s, replace-lost-disk-after = off }
        """
            .formatted(idOf(node), seeds.directoryOf(node), bootstrap);
  }

  private void fill(SizeNodes nodes) throws RunFailed, IOException {
    ClusterSpec spec = nodes.spec();
    nodes.start(
        0, settings(new ClusterSpec(spec.directory(), spec.ports().subList(0, 1)), 0, BY_FIRST));
    nodes.ask(0, Step.WHOLE);
    long[] bytes = {0};
    time("fill", nodes, () -> bytes[0] = nodes.askForNumber(0, Step.FILL));
    time(
        "two further replicas",
        () -> {
          for (int node = 1; node < NODES; node++) {
            nodes.start(node, settings(spec, node, BY_FIRST));
          }
          nodes.askAll(Step.STARTED);
          nodes.ask(0, Step.GROW);
          nodes.askAll(Step.WHOLE);
          nodes.askAll(Step.COMPACTED);
        });
    // By now the first node has also flushed and compacted the end of the fill.
    double state = ProcessUse.writtenByThreads(nodes.pid(0), ENGINE_THREADS) / (double) bytes[0];
    Files.writeString(filled, String.valueOf(state));
  }

  /** The rows that leave a cold JVM or an empty cache come last. */
  private void measureOn(SizeNodes nodes) throws RunFailed, IOException {
    report(Line.STATE_WRITES, Double.parseDouble(Files.readAllLines(filled).getFirst()));
    report(Line.DISK, gigabytesIn(nodes.spec().directoryOf(LAST).toFile()));
    measureReads(nodes);
    if (needsBackup()) {
      replaceBackup(() ->
          report(
              Line.BACKUP,
              time("backup", nodes, () -> nodes.ask(0, Step.BACK_UP, backup().toUri()))));
      System.err.printf("TROUPE, the backup has %.2f GB%n", gigabytesIn(backup().toFile()));
    }
    measureApplication(nodes);
    if (plan.has(Row.BUSY_BACKUP)) {
      backUpBesideCallers(nodes, plan.lowRate());
    }
    if (plan.has(Row.SATURATED_BACKUP)) {
      backUpBesideCallers(nodes, plan.rate());
    }
    if (plan.has(Row.BUSY_REBUILD)) {
      warmUpCallers(nodes);
      loseDisk(nodes);
      measureBesideCallers("a rebuild", nodes, plan.lowRate(), () -> rebuild(nodes));
    }
    if (plan.has(Row.REBUILD)) {
      loseDisk(nodes);
      report(Line.REBUILD, time("rebuild", nodes, () -> rebuild(nodes)));
      require(
          nodes.askForNumber(LAST, Step.READ_TAGS, 1, Long.MAX_VALUE)
              == data.checksum(tag -> tag == 0),
          "the rebuilt node has other events");
    }
    if (plan.has(Row.COLD)) {
      measureColdRecoveries(nodes, nodes.spec().directory());
    }
  }

  private void measureReads(SizeNodes nodes) throws RunFailed, IOException {
    long[] checksum = {0};
    if (plan.has(Row.ALL)) {
      nodes.ask(0, Step.READ_ALL, WARMUP_EVENTS);
      report(
          Line.ALL,
          time(
              "all",
              nodes,
              () -> checksum[0] = nodes.askForNumber(0, Step.READ_ALL, Long.MAX_VALUE)));
      requireAllEvents(checksum[0]);
    }
    if (plan.has(Row.TAGS)) {
      nodes.ask(0, Step.READ_TAGS, Dataset.TAGS, WARMUP_EVENTS / Dataset.TAGS);
      report(
          Line.TAGS,
          time(
              "tags",
              nodes,
              () ->
                  checksum[0] =
                      nodes.askForNumber(0, Step.READ_TAGS, Dataset.TAGS, Long.MAX_VALUE)));
      requireAllEvents(checksum[0]);
    }
  }

  private void backUpBesideCallers(SizeNodes nodes, int rate) throws RunFailed, IOException {
    Path target = directory.resolve("busy-backup");
    Directories.deleteAll(target);
    Files.createDirectory(target);
    measureBesideCallers("a backup", nodes, rate, () -> nodes.ask(0, Step.BACK_UP, target.toUri()));
    Directories.deleteAll(target);
  }

  /** Returns when the last node runs again, on an empty disk. */
  private static void loseDisk(SizeNodes nodes) throws RunFailed, IOException {
    nodes.stop(LAST);
    Directories.deleteAll(nodes.spec().directoryOf(LAST));
    nodes.start(LAST, settings(nodes.spec(), LAST, BY_FIRST));
    nodes.ask(LAST, Step.STARTED);
  }

  private static void rebuild(SizeNodes nodes) throws RunFailed, IOException {
    nodes.ask(0, Step.REPLACE, idOf(LAST));
    nodes.askAll(Step.WHOLE);
  }

  private void restore() throws RunFailed, IOException {
    Path restored = directory.resolve("restored");
    Directories.deleteAll(restored); // of a run that was killed
    try (SizeNodes nodes =
        new SizeNodes(Store.TROUPE, "restored", ClusterSpec.onFreePorts(restored), plan)) {
      startAll(nodes, FOR_RESTORE);
      nodes.askAll(Step.STARTED);
      nodes.askAll(Step.PLACED);
      report(
          Line.RESTORE,
          time(
              "restore",
              nodes,
              () -> {
                nodes.ask(0, Step.RESTORE, backup().toUri());
                nodes.askAll(Step.WHOLE);
              }));
      requireAllEvents(nodes.askForNumber(LAST, Step.READ_ALL, Long.MAX_VALUE));
      if (data.hasStates()) {
        nodes.ask(LAST, Step.WARM_UP, data.longEntities(), SAMPLED_ENTITIES, 0);
        nodes.ask(LAST, Step.CHECK_STATES);
      }
      peakMebibytes = Math.max(peakMebibytes, nodes.peakMebibytesBesideHeap());
    }
    Directories.deleteAll(restored);
  }

  /** Also prints what the nodes have used. */
  private double time(String name, SizeNodes nodes, Work work) throws RunFailed, IOException {
    ProcessUse before = nodes.use();
    double seconds = time(name, work);
    System.err.printf(
        "TROUPE, %s: %s; so far %.0f MiB beside a heap%n",
        name, nodes.use().minus(before).describe(), nodes.peakMebibytesBesideHeap());
    return seconds;
  }
}
