package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.Plot;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Contest.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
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
  private static final Plot.Axis MILLIS =
      new Plot.Axis(List.of(0.1, 1.0, 10.0, 100.0, 1e3, 1e4), /* isLogarithmic= */ true);

  /** Small batches run other code than full speed does, so the warm-up has both. */
  private static final List<Load> WARM_UP =
      List.of(Load.atFullSpeed(Load.Kind.EVENTS), new Load(Load.Kind.EVENTS, 1000));

  /** The share of the warm-up that another load gets: most of its code is compiled already. */
  private static final double FURTHER_WARM_UP = 0.1;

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

  private final Map<Contestant, LatencyCurve> curves = new LinkedHashMap<>();

  public LatencyBenchmark() {
    super(/* seconds= */ 60, /* warmupSeconds= */ 240, /* rounds= */ 3);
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
      contest.start(contestant, pastEntities(phases), WARM_UP, warmupSeconds);
      curves.put(contestant, new LatencyCurve());
    }
    for (int rate : new TreeSet<>(rates)) {
      offer(contest, curve -> curve.mayKeepMore() ? Optional.of(rate) : Optional.empty());
    }
    for (int step = 0; step < refinements; step++) {
      offer(contest, LatencyCurve::rateBetween);
    }
    Files.writeString(plot, picture());
    for (Phase phase : phases) {
      for (Contestant contestant : contestants) {
        List<Load> loads = loads(List.of(phase), contestant);
        if (!WARM_UP.containsAll(loads)) {
          contest.warmUp(contestant, loads, warmupSeconds * FURTHER_WARM_UP);
        }
      }
      contest.compare(phase.entries(contestants), phase.secondsOfTurn(seconds));
    }
    return highestRates() + "\nThe picture is in " + plot + ".\n\n";
  }

  /** Has those contestants take turns who have a next rate. */
  private void offer(Contest contest, Function<LatencyCurve, Optional<Integer>> nextRate)
      throws RunFailed, IOException {
    List<Entry> entries = new ArrayList<>();
    curves.forEach(
        (contestant, curve) ->
            nextRate
                .apply(curve)
                .ifPresent(
                    rate -> entries.add(new Entry(contestant, new Load(Load.Kind.EVENTS, rate)))));
    contest
        .compare(entries, seconds)
        .forEach(
            (entry, turns) ->
                Objects.requireNonNull(curves.get(entry.contestant()))
                    .add(entry.load().perSecond(), turns));
  }

  private Table highestRates() {
    Table table =
        new Table()
            .text("contestant")
            .column("highest rate with p99 under " + LatencyCurve.LIMIT_MILLIS + " ms")
            .column("next rate that was tried");
    curves.forEach(
        (contestant, curve) ->
            table.row(
                contestant.title(),
                curve.highestKept() == 0 ? "none" : Figure.RATE.show(curve.highestKept()),
                curve.nextMissed().map(Figure.RATE::show).orElse("none")));
    return table;
  }

  private String picture() {
    List<Double> marks = new TreeSet<>(rates).stream().map(Integer::doubleValue).toList();
    return new Plot(new Plot.Axis(marks, /* isLogarithmic= */ true))
        .panel("p50, ms", MILLIS, lines(Figure.P50_MILLIS))
        .panel("p99, ms", MILLIS, lines(Figure.P99_MILLIS))
        .panel("CPU, % of all cores", Plot.Axis.upTo(100), lines(Figure.CPU_PERCENT))
        .finish("events offered in a second");
  }

  private List<Plot.Line> lines(Figure figure) {
    return curves.entrySet().stream()
        .map(curve -> curve.getValue().line(curve.getKey().title(), figure))
        .toList();
  }
}
