package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Table;
import io.troupe.bench.entity.RollingRestart.Restart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Restarts the nodes of a cluster in turn, under load. */
@Command(
    name = "restart",
    description = {
      "The slowest answer in a rolling restart, beside Cluster Sharding. Each side has three JVMs",
      "with default settings; the two that stay offer events at a fixed rate."
    })
public final class RestartBenchmark extends Benchmark {

  @Option(names = "--rate", description = "The load, in events/s.")
  private int rate = 200;

  @Option(names = "--warmup", description = "Seconds of load before the first restart.")
  private int warmupSeconds = 40;

  @Option(names = "--restarts", description = "Of one node after the other.")
  private int restarts = ClusterSpec.NODES;

  @Option(
      names = "--hurry",
      description =
          "Stop the next node a second after one is ready, before it has its shards back.")
  private boolean isHurried;

  @Option(names = "--no-baseline", description = "Leave Cluster Sharding out.")
  private boolean skipsBaseline;

  @Option(names = "--jvm", split = " ", description = "Flags of each node's JVM, in one argument.")
  private List<String> jvmFlags = ClusterSpec.NODE_OPTIONS;

  @Override
  protected void checkOptions() {
    requireAtLeast(ClusterSpec.NODES, "--rate", List.of(rate));
    requireAtLeast(0, "--warmup", List.of(warmupSeconds));
    requireAtLeast(1, "--restarts", List.of(restarts));
  }

  @Override
  protected void run(Path scratch, Page page) throws RunFailed, IOException {
    Table table =
        page.section(
            "A rolling restart",
            new Table()
                .text("in a rolling restart")
                .column("the slowest ask, ms", "%,.0f")
                .column("failed asks", "%,d"));
    measure(ShardingContestant.TROUPE, scratch, table);
    if (!skipsBaseline) {
      measure(ShardingContestant.PEKKO, scratch, table);
    }
  }

  private void measure(ShardingContestant side, Path scratch, Table table)
      throws RunFailed, IOException {
    Path directory = Files.createDirectory(scratch.resolve(side.name()));
    try (RollingRestart cluster =
        new RollingRestart(side, Release.classPath(Release.PRESENT), jvmFlags, directory, rate)) {
      cluster.warmUp(Duration.ofSeconds(warmupSeconds));
      double slowest = 0;
      for (int turn = 0; turn < restarts; turn++) {
        int node = turn % ClusterSpec.NODES;
        Restart it = cluster.restart(node, !isHurried || turn == restarts - 1);
        System.err.printf(
            "%s, node %d, in %.0f s: slowest ask %,.0f ms while it leaves, %,.0f ms while it"
                + " starts, %,.0f ms once it is ready%n",
            side.title(), node, it.seconds(), it.leaving(), it.starting(), it.returning());
        slowest = Math.max(slowest, it.slowest());
      }
      table.print(side.title(), slowest, cluster.failed());
      long missing = side == ShardingContestant.TROUPE ? cluster.missing() : 0;
      if (missing > 0) {
        throw new RunFailed("%,d acknowledged events are missing".formatted(missing));
      }
    }
  }
}
