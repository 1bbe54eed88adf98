package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what live queries cost the writers. */
@Command(
    name = "queries",
    description = {
      "Has 1,000 entities write on three nodes in this JVM, in turns with and without live queries",
      "that are mostly idle. Prints the share of their rate that the writers keep."
    })
public final class QueriesBenchmark extends Benchmark {
  @Option(names = "--queries", description = "How many run at a time.")
  private int queries = 200;

  @Option(names = "--pairs", description = "Pairs of turns for each kind of query and node.")
  private int pairs = 3;

  @Option(names = "--seconds", description = "Of one turn.")
  private int seconds = 2;

  @Option(names = "--warm-up", description = "Seconds of full load before anything is measured.")
  private int warmUp = 24;

  @Override
  protected boolean run() throws Exception {
    try (IdleQueries benchmark = new IdleQueries(scratch(), queries)) {
      benchmark.run(Duration.ofSeconds(warmUp), pairs, Duration.ofSeconds(seconds));
    }
    return true;
  }
}
