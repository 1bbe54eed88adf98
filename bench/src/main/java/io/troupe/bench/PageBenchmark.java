package io.troupe.bench;

import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.NodesBenchmark;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.entity.OutageTables;
import io.troupe.bench.events.EventTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures all that the manual's page on performance shows. */
@Command(
    name = "page",
    description = {
      "Makes the tables and the plot of docs/reference/performance.md, with PostgreSQL or Cluster",
      "Sharding beside each figure. Takes about an hour on a quiet machine with two cores.",
      "Needs Linux, 20 GB of disk, and Debian's package postgresql."
    })
final class PageBenchmark extends NodesBenchmark {
  /** The parts of the page, in their order. */
  enum Part {
    EVENTS,
    FAILOVER,
    RESTART
  }

  @Option(names = "--parts", split = ",", description = "What is measured.")
  private List<Part> parts = List.of(Part.values());

  @Option(
      names = "--max-others",
      description = "A round is repeated if others take more percent of the cores in a turn.")
  private int maxOthersPercent = 15;

  @Option(names = "--plot", description = "The SVG file for the picture.")
  private Path plot = Release.CHECKOUT.resolve("bench/target/latency.svg");

  PageBenchmark() {
    super(/* seconds= */ 8, /* warmupSeconds= */ 600, /* rounds= */ 3);
  }

  @Override
  protected void checkOptions() {
    requireAtLeast(1, "--max-others", List.of(maxOthersPercent));
    requireWritable("--plot", plot);
  }

  @Override
  protected String describeRounds() {
    return parts.contains(Part.EVENTS)
        ? "The figures of the part `events` are medians of %d round(s); the other parts run once."
            .formatted(rounds)
        : "Each part runs once.";
  }

  @Override
  protected String measure(ForkedJvm.Options forks) throws RunFailed, IOException {
    // PostgreSQL's user must get to its directories.
    forks.scratch().toFile().setExecutable(true, false);
    Page page = new Page();
    Rounds turns = new Rounds(maxOthersPercent);
    for (Part part : EnumSet.copyOf(parts)) {
      switch (part) {
        case EVENTS ->
            new EventTables(page, turns, rounds, forks).measure(warmupSeconds, seconds, plot);
        case FAILOVER -> new OutageTables(page, turns, forks).measureFailover();
        case RESTART -> new OutageTables(page, turns, forks).measureRestart();
      }
    }
    return page.toString();
  }
}
