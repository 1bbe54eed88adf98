package io.troupe.bench.entity;

import static io.troupe.bench.entity.EntityFailover.median;

import io.troupe.bench.ClusterSpec;
import io.troupe.bench.entity.EntityFailover.Kill;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Kills nodes of both contestants, and prints a table as it goes. */
public final class EntityReport {
  private static final String ROW = "| %s | %s | %,d | %,d | %,d |%n";

  private final Path scratch;
  private final boolean isFreezing;

  /**
   * @param scratch an existing directory for data and logs
   * @param isFreezing whether nodes are stopped for a while instead of killed
   */
  public EntityReport(Path scratch, boolean isFreezing) {
    this.scratch = scratch;
    this.isFreezing = isFreezing;
  }

  /** Returns whether Troupe lost nothing. */
  public boolean run(int kills, int rivalKills) throws Exception {
    System.out.println(
        "| entities of | kill | HTTP handlers: median, ms | client: median, ms | longest, ms |");
    System.out.println("|---|--:|--:|--:|--:|");
    boolean isComplete = measure(ShardingContestant.TROUPE, kills);
    if (rivalKills > 0) {
      measure(ShardingContestant.PEKKO, rivalKills);
    }
    return isComplete;
  }

  private boolean measure(ShardingContestant contestant, int kills) throws Exception {
    Path directory = Files.createDirectory(scratch.resolve(contestant.name()));
    try (EntityFailover failover =
        new EntityFailover(contestant, ClusterSpec.NODE_OPTIONS, directory)) {
      failover.begin();
      failover.recover(Duration.ofMinutes(1));
      List<Long> byHttp = new ArrayList<>();
      List<Long> byClient = new ArrayList<>();
      long longest = 0;
      for (int number = 1; number <= kills; number++) {
        Kill kill = failover.kill(isFreezing);
        byHttp.add(median(kill.byHttp()));
        byClient.add(median(kill.byClient()));
        longest = Math.max(longest, kill.longest());
        System.out.printf(
            ROW,
            contestant,
            number,
            median(kill.byHttp()),
            median(kill.byClient()),
            kill.longest());
        failover.recover(Duration.ofMinutes(1));
      }
      byHttp.sort(null);
      byClient.sort(null);
      System.out.printf(ROW, contestant, "all", median(byHttp), median(byClient), longest);
      if (contestant == ShardingContestant.TROUPE) {
        failover.killAll();
        long missing = failover.missing();
        System.out.printf(
            "%nOf %,d acknowledged events %,d are missing, also after all nodes were killed.%n%n",
            failover.acknowledged(), missing);
        return missing == 0;
      }
      return true;
    }
  }
}
