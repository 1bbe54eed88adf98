package io.troupe.bench.events;

import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkingBenchmark;
import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** A benchmark in which the same entities take turns on several stores. */
abstract class ContestBenchmark extends ForkingBenchmark {
  @Option(
      names = "--stores",
      split = ",",
      description =
          "Who takes part: troupe, troupe-127 (127 shards), postgresql-3 (three nodes, a server"
              + " with two standbys), postgresql (one node, one server), or the hash of a commit."
              + " Ratios are to the last.")
  private List<String> stores = List.of(Contestant.TROUPE.option(), Contestant.PG3.option());

  @Option(names = "--entities", description = "How many; all stay in memory.")
  private int entities = 1000;

  @Option(
      names = "--quick-compiler",
      description = "Switch the optimizing compiler off for all. The warm-up is then short.")
  private boolean isQuickCompiler;

  ContestBenchmark(double seconds, double warmupSeconds, int rounds) {
    super(seconds, warmupSeconds, rounds);
  }

  /** Starts the contestants and has them take their turns. Returns the command's own findings. */
  abstract String measure(Contest contest, List<Contestant> contestants)
      throws RunFailed, IOException;

  @Override
  protected void checkOptions() {
    for (String store : stores) {
      require(
          Contestant.of(store).isPresent(),
          "--stores",
          store,
          "is no commit's hash, and none of " + Contestant.names());
    }
    requireAtLeast(1, "--entities", List.of(entities));
  }

  @Override
  protected final String report(ForkedJvm.Options forks) throws RunFailed, IOException {
    // PostgreSQL's user must get to its directories.
    forks.scratch().toFile().setExecutable(true, false);
    List<String> flags = new ArrayList<>(forks.flags());
    if (isQuickCompiler) {
      flags.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m"));
    }
    Contest contest =
        new Contest(
            entities, rounds, new ForkedJvm.Options(flags, forks.scratch(), forks.recordings()));
    String findings =
        measure(
            contest,
            stores.stream().distinct().flatMap(store -> Contestant.of(store).stream()).toList());
    return "Each contestant has its nodes in one JVM (`%s`). Medians of %d round(s).%n%n%s%s"
        .formatted(String.join(" ", flags), rounds, findings, contest.finish());
  }
}
