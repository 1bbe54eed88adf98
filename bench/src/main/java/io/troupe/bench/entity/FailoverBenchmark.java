package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.entity.EntityFailover.Kill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Kills the nodes of entities, Troupe's and those of Pekko's Cluster Sharding. */
@Command(
    name = "failover",
    description = {
      "The time until entities answer again after their node is killed, beside Cluster Sharding",
      "with the split brain resolver. Each side has three JVMs with default settings, under load."
    })
public final class FailoverBenchmark extends Benchmark {

  private static final Duration MAX_RECOVERY = Duration.ofMinutes(1);

  @Option(names = "--kills", description = "Of Troupe's nodes, one after the other.")
  private int kills = 3;

  @Option(
      names = "--baseline-kills",
      description = "Of Cluster Sharding's nodes. Each takes a minute, nearly all in fixed waits.")
  private int baselineKills = 1;

  @Option(
      names = "--freeze",
      description =
          "Stop the nodes with SIGSTOP, and let them go on later, instead of killing them.")
  private boolean isFreezing;

  @Override
  protected void checkOptions() {
    requireAtLeast(1, "--kills", List.of(kills));
    requireAtLeast(0, "--baseline-kills", List.of(baselineKills));
  }

  @Override
  protected void run(Path scratch, Page page) throws RunFailed, IOException {
    Table table =
        page.section(
            "Failover",
            new Table()
                .text("until the node's entities answer")
                .column("the median entity, ms", "%,.0f")
                .column("the slowest entity, ms", "%,.0f"));
    measure(ShardingContestant.TROUPE, kills, scratch, table);
    if (baselineKills > 0) {
      measure(ShardingContestant.PEKKO, baselineKills, scratch, table);
    }
  }

  private void measure(ShardingContestant side, int count, Path scratch, Table table)
      throws RunFailed, IOException {
    Path directory = Files.createDirectory(scratch.resolve(side.name()));
    try (EntityFailover failover = new EntityFailover(side, ClusterSpec.NODE_OPTIONS, directory)) {
      failover.begin();
      List<Kill> all = new ArrayList<>();
      while (all.size() < count) {
        failover.recover(MAX_RECOVERY);
        Kill kill = failover.kill(isFreezing);
        all.add(kill);
        System.err.printf(
            "%s, kill %d: median %,.0f ms by HTTP handlers and %,.0f ms by the client%n",
            side.title(), all.size(), kill.byHttp().median(), kill.byClient().median());
      }
      table.print(
          side.title(),
          new Sample(all.stream().mapToDouble(kill -> kill.byHttp().median())).median(),
          new Sample(all.stream().mapToDouble(Kill::longest)).percentile(100));
      if (side == ShardingContestant.TROUPE) {
        failover.recover(MAX_RECOVERY);
        failover.killAll();
        long missing = failover.missing();
        if (missing > 0) {
          throw new RunFailed(
              "%,d of %,d acknowledged events are missing after all nodes were killed"
                  .formatted(missing, failover.acknowledged()));
        }
      }
    }
  }
}
