package io.troupe.bench.events;

import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long callers wait for an event at fixed rates, and what CPU the rates take. */
@Command(
    name = "latency",
    description = {
      "Offers events at fixed rates to three nodes of Troupe, and to Cluster Sharding with",
      "pekko-persistence-jdbc. Finds the highest rate with p99 under 100 ms, and plots p50, p99",
      "and CPU. Takes about an hour. Needs Debian's package postgresql."
    })
public final class LatencyBenchmark extends PhasesBenchmark {
  @Option(
      names = "--rates",
      split = ",",
      description = "Events a second. A contestant stops when it has missed two, or one by far.")
  private List<Integer> rates = List.of(200, 500, 1000, 2000, 4000, 8000, 16_000);

  @Option(
      names = "--refine",
      description = "How often the gap above each contestant's highest rate is halved.")
  private int refinements = 2;

  @Option(
      names = "--then",
      split = ",",
      description = "Phases of the command events that follow in the same, warm JVMs.")
  private List<Phase> phases = List.of();

  @Option(names = "--plot", description = "The SVG file for the picture.")
  private Path plot = Release.CHECKOUT.resolve("bench/target/latency.svg");

  public LatencyBenchmark() {
    super(/* seconds= */ 60, MAX_WARM_UP_SECONDS, /* rounds= */ 3);
  }

  @Override
  protected void checkOptions() {
    super.checkOptions();
    requireAtLeast(1, "--rates", rates);
    requireAtLeast(0, "--refine", List.of(refinements));
    requireWritable("--plot", plot);
  }

  @Override
  String measure(Contest contest, List<Contestant> contestants) throws RunFailed, IOException {
    for (Contestant contestant : contestants) {
      contest.start(contestant, pastEntities(phases), LatencyCurves.WARM_UP, warmupSeconds);
    }
    LatencyCurves curves = new LatencyCurves(contestants, rates);
    curves.measure(contest, refinements, seconds);
    Files.writeString(plot, curves.picture());
    for (Phase phase : phases) {
      if (phase != Phase.EVENTS) {
        contest.warmUpFurther(phase.entries(contestants), warmupSeconds);
      }
      contest.compare(phase.entries(contestants), phase.secondsOfTurn(seconds));
    }
    return curves.highestRates() + "\nThe picture is in " + plot + ".\n\n";
  }
}
