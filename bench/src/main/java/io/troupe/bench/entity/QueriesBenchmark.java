package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

  @Option(
      names = "--sparse",
      paramLabel = "SHARDS",
      split = ",",
      description = {
        "Instead, for each number of shards: what one live query adds to each of ten events",
        "a second. Needs Linux. Use turns of 20 s or more, as shards reserve offsets for 10 s."
      })
  private List<Integer> sparse = List.of();

  @Override
  protected boolean run() throws Exception {
    requireAtLeast(2, "--sparse", sparse);
    requireAtLeast(1, "--pairs", List.of(pairs));
    requireAtLeast(1, "--seconds", List.of(seconds));
    if (!sparse.isEmpty()) {
      runSparse(scratch());
      return true;
    }
    try (IdleQueries benchmark = new IdleQueries(scratch(), queries)) {
      benchmark.run(Duration.ofSeconds(warmUp), pairs, Duration.ofSeconds(seconds));
    }
    return true;
  }

  private void runSparse(Path scratch) throws IOException {
    Table table = SparseEvents.table();
    for (int shards : sparse) {
      try (SparseEvents benchmark =
          new SparseEvents(Files.createTempDirectory(scratch, "sparse"), shards)) {
        benchmark.run(Duration.ofSeconds(warmUp), pairs, Duration.ofSeconds(seconds), table);
      }
    }
  }
}
