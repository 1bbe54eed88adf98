package io.troupe.bench.events;

import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.NodesBenchmark;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** A benchmark in which the same entities take turns on several stores. */
abstract class ContestBenchmark extends NodesBenchmark {
  @Option(
      names = "--stores",
      split = ",",
      description =
          "Who takes part: troupe, troupe-127 (127 shards), postgresql-3 (three nodes, a server"
              + " with two standbys), postgresql (one node, one server), the hash of a commit, or"
              + " a directory of classes. Ratios are to the last.")
  private List<String> stores = List.of(Contestant.TROUPE.option(), Contestant.PG3.option());

  @Option(names = "--entities", description = "How many; all stay in memory.")
  int entities = 1000;

  @Option(
      names = "--round-trip",
      description = "Milliseconds that proxies add to a round trip between any two processes.")
  double roundTripMillis;

  @Option(
      names = "--max-others",
      description = "A round is repeated if others take more percent of the cores in a turn.")
  private int maxOthersPercent = 100;

  ContestBenchmark(double seconds, double warmupSeconds, int rounds) {
    super(seconds, warmupSeconds, rounds);
  }

  /** The compilers of three JVMs on two cores need minutes. */
  static final double MAX_WARM_UP_SECONDS = 600;

  /** Starts the contestants and has them take their turns. Returns the command's own findings. */
  abstract String measure(Contest contest, List<Contestant> contestants)
      throws RunFailed, IOException;

  @Override
  protected void checkOptions() {
    requireStores(stores, Contestant.names());
    requireAtLeast(10, "--entities", List.of(entities));
    requireAtLeast(1, "--max-others", List.of(maxOthersPercent));
    require(roundTripMillis >= 0, "--round-trip", roundTripMillis, "must not be negative");
  }

  @Override
  protected final String measure(ForkedJvm.Options forks) throws RunFailed, IOException {
    // PostgreSQL's user must get to its directories.
    forks.scratch().toFile().setExecutable(true, false);
    Duration roundTrip = Duration.ofNanos(Math.round(roundTripMillis * 1e6));
    Contest contest = new Contest(entities, new Rounds(maxOthersPercent), rounds, roundTrip, forks);
    String findings =
        measure(contest, stores.stream().flatMap(store -> Contestant.of(store).stream()).toList());
    return contest.finish(findings);
  }
}
