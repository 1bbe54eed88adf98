package io.troupe.bench.entity;

import static io.troupe.bench.entity.ShardingContestant.PEKKO;
import static io.troupe.bench.entity.ShardingContestant.TROUPE;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Rounds;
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
import java.util.Map;
import java.util.Objects;

/**
 * The tables of a {@link Page} about nodes that are killed or restarted. The rival is Cluster
 * Sharding that stores nothing, so no database's time counts against it.
 */
public final class OutageTables {
  private static final List<ShardingContestant> SIDES = List.of(TROUPE, PEKKO);
  private static final int KILLS = 3;

  /** A kill takes the rival a minute, nearly all of which are fixed waits. */
  private static final int RIVAL_KILLS = 1;

  private static final Duration MAX_RECOVERY = Duration.ofMinutes(1);
  private static final int RATE = 200;
  private static final Duration WARM_UP = Duration.ofSeconds(10);

  private final Page page;
  private final Rounds rounds;
  private final ForkedJvm.Options forks;

  public OutageTables(Page page, Rounds rounds, ForkedJvm.Options forks) {
    this.page = page;
    this.rounds = rounds;
    this.forks = forks;
  }

  public void measureFailover() throws RunFailed, IOException {
    var turns = rounds.compare(1, SIDES, Rounds.withOthers(this::kills));
    page.compareCosts(
        "the time of a failover", Figure.P50_MILLIS, of(TROUPE, turns), of(PEKKO, turns));
    Table table = sides("until the killed node's entities answer, ms");
    row(table, "the median entity", Figure.P50_MILLIS, turns);
    row(table, "the slowest entity", Figure.MAX_MILLIS, turns);
    page.section("Failover", table);
  }

  private MeasuredRun kills(ShardingContestant side) throws RunFailed, IOException {
    try (EntityFailover failover = new EntityFailover(side, forks.flags(), newDirectory())) {
      failover.begin();
      List<Kill> kills = new ArrayList<>();
      while (kills.size() < (side == TROUPE ? KILLS : RIVAL_KILLS)) {
        failover.recover(MAX_RECOVERY);
        kills.add(failover.kill(/* isFreezing= */ false));
      }
      if (side == TROUPE) {
        requireNoneMissing(failover.missing());
      }
      Sample medians = new Sample(kills.stream().mapToDouble(kill -> kill.byHttp().median()));
      Sample longest = new Sample(kills.stream().mapToDouble(Kill::longest));
      return MeasuredRun.NONE
          .with(Figure.P50_MILLIS, medians.median())
          .with(Figure.MAX_MILLIS, longest.percentile(100));
    }
  }

  /** Adds no row to the summary: with a failed ask, a factor would only reflect the timeout. */
  public void measureRestart() throws RunFailed, IOException {
    var turns = rounds.compare(1, SIDES, Rounds.withOthers(this::restart));
    Table table = sides("in a rolling restart");
    row(table, "the slowest answer, ms", Figure.MAX_MILLIS, turns);
    row(table, "failed asks", Figure.TROUBLED, turns);
    page.section("A rolling restart", table);
  }

  private MeasuredRun restart(ShardingContestant side) throws RunFailed, IOException {
    try (RollingRestart cluster =
        new RollingRestart(side, ForkedJvm.CLASS_PATH, forks.flags(), newDirectory(), RATE)) {
      cluster.warmUp(WARM_UP);
      double slowest = 0;
      for (int node = 0; node < ClusterSpec.NODES; node++) {
        slowest = Math.max(slowest, cluster.restart(node, /* awaitsLeaders= */ true).slowest());
      }
      if (side == TROUPE) {
        requireNoneMissing(cluster.missing());
      }
      return MeasuredRun.NONE
          .with(Figure.MAX_MILLIS, slowest)
          .with(Figure.TROUBLED, cluster.failed());
    }
  }

  private Path newDirectory() throws IOException {
    return Files.createTempDirectory(forks.scratch(), "tallies");
  }

  private static void requireNoneMissing(long missing) throws RunFailed {
    if (missing > 0) {
      throw new RunFailed("%,d acknowledged events are missing".formatted(missing));
    }
  }

  private static Table sides(String head) {
    return new Table().text(head).column("Troupe", "%,.0f").column("Cluster Sharding", "%,.0f");
  }

  private static void row(
      Table table, String title, Figure figure, Map<ShardingContestant, List<MeasuredRun>> turns) {
    table.row(
        title,
        Sample.of(of(TROUPE, turns), figure).median(),
        Sample.of(of(PEKKO, turns), figure).median());
  }

  private static List<MeasuredRun> of(
      ShardingContestant side, Map<ShardingContestant, List<MeasuredRun>> turns) {
    return Objects.requireNonNull(turns.get(side));
  }
}
