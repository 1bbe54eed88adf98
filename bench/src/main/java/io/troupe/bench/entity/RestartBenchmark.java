package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.entity.RollingRestart.Restart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Restarts the nodes of a cluster in turn, under load. */
@Command(
    name = "restart",
    description = {
      "The slowest answer in a rolling restart. Three JVMs with default settings; the two that",
      "stay offer events at a fixed rate."
    })
public final class RestartBenchmark extends Benchmark {
  @Option(names = "--rate", description = "Events a second.")
  private int rate = 200;

  @Option(
      names = "--stores",
      split = ",",
      description = "One or two of: troupe, and the hashes of commits.")
  private List<String> stores = List.of(Release.PRESENT, "7ac2d377");

  @Option(names = "--rounds", description = "New clusters of each store; medians count.")
  private int rounds = 3;

  @Option(names = "--warmup", description = "Seconds of load before the first restart.")
  private int warmupSeconds = 10;

  @Option(names = "--restarts", description = "In each round, of one node after the other.")
  private int restarts = ClusterSpec.NODES;

  @Option(
      names = "--hurry",
      description =
          "Stop the next node a second after one is ready, before it has its shards back.")
  private boolean isHurried;

  @Option(names = "--jvm", split = " ", description = "Flags of each node's JVM, in one argument.")
  private List<String> jvmFlags = ClusterSpec.NODE_OPTIONS;

  private final Table table =
      new Table()
          .text("store")
          .column("node")
          .column("slowest answer while it leaves, ms", "%,.0f")
          .column("while it starts", "%,.0f")
          .column("once it is ready", "%,.0f")
          .column("seconds", "%.0f")
          .column("failed so far");

  private long missing;

  @Override
  protected boolean run() throws IOException, RunFailed {
    checkOptions();
    Path scratch = scratch();
    List<DoubleSupplier> turns = new ArrayList<>();
    for (String store : stores) {
      String classPath = Release.classPath(store);
      turns.add(() -> slowestOfRound(store, classPath, scratch));
    }
    if (turns.size() == 1) {
      printSlowest(stores.get(0), DoubleStream.generate(turns.get(0)).limit(rounds));
    } else {
      Pairs pairs = new Pairs(rounds, turns.get(1), turns.get(0));
      printSlowest(stores.get(0), pairs.map((second, first) -> first));
      printSlowest(stores.get(1), pairs.map((second, first) -> second));
      Sample ratios = new Sample(pairs.map((second, first) -> first / second));
      System.out.printf("%nRatio: %s.%n", ratios.medianAndRange());
    }
    System.out.printf("%nAcknowledged events that are missing: %d.%n", missing);
    return missing == 0;
  }

  private void checkOptions() {
    requireAtLeast(ClusterSpec.NODES, "--rate", List.of(rate));
    requireAtLeast(1, "--rounds", List.of(rounds));
    requireAtLeast(0, "--warmup", List.of(warmupSeconds));
    requireAtLeast(1, "--restarts", List.of(restarts));
    require(stores.size() <= 2, "--stores", stores, "are more than two");
    for (String store : stores) {
      require(
          store.equals(Release.PRESENT) || Release.isCommit(store),
          "--stores",
          store,
          "is neither troupe nor the hash of a commit");
      requireAvailableCommit("--stores", store);
    }
  }

  private double slowestOfRound(String store, String classPath, Path scratch) {
    try (RollingRestart cluster =
        new RollingRestart(
            ShardingContestant.TROUPE,
            classPath,
            jvmFlags,
            Files.createTempDirectory(scratch, store),
            rate)) {
      cluster.warmUp(Duration.ofSeconds(warmupSeconds));
      double slowest = 0;
      for (int turn = 0; turn < restarts; turn++) {
        int node = turn % ClusterSpec.NODES;
        Restart it = cluster.restart(node, !isHurried || turn == restarts - 1);
        table.print(
            store,
            node,
            it.leaving(),
            it.starting(),
            it.returning(),
            it.seconds(),
            cluster.failed());
        slowest = Math.max(slowest, it.slowest());
      }
      missing += cluster.missing();
      return slowest;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void printSlowest(String store, DoubleStream millis) {
    Sample sample = new Sample(millis);
    System.out.printf(
        "%nSlowest answer of a round, %s: %,.0f ms (%s).%n",
        store, sample.median(), sample.range("%,.0f to %,.0f", 0, 100));
  }
}
