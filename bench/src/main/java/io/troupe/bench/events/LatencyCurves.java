package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Contest.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Offers rising rates of events to contestants, and keeps a {@link LatencyCurve} of each. */
final class LatencyCurves {
  /** Small batches run other code than full speed does, so the warm-up has both. */
  static final List<Load> WARM_UP =
      List.of(Load.atFullSpeed(Load.Kind.EVENTS), new Load(Load.Kind.EVENTS, 1000));

  private final Map<Contestant, LatencyCurve> curves = new LinkedHashMap<>();
  private final SortedSet<Integer> rates;

  LatencyCurves(List<Contestant> contestants, List<Integer> rates) {
    contestants.forEach(contestant -> curves.put(contestant, new LatencyCurve()));
    this.rates = new TreeSet<>(rates);
  }

  /**
   * Offers the rates in turns of so many seconds, and returns all turns.
   *
   * @param refinements how often the gap above each contestant's highest rate is then halved
   */
  Map<Entry, List<MeasuredRun>> measure(Contest contest, int refinements, double seconds)
      throws RunFailed, IOException {
    Map<Entry, List<MeasuredRun>> turns = new HashMap<>();
    for (int rate : rates) {
      turns.putAll(
          offer(contest, seconds, curve -> Optional.of(rate).filter(any -> curve.mayKeepMore())));
    }
    for (int step = 0; step < refinements; step++) {
      turns.putAll(offer(contest, seconds, LatencyCurve::rateBetween));
    }
    return turns;
  }

  /** Has those contestants take turns who have a next rate. */
  private Map<Entry, List<MeasuredRun>> offer(
      Contest contest, double seconds, Function<LatencyCurve, Optional<Integer>> nextRate)
      throws RunFailed, IOException {
    List<Entry> entries = new ArrayList<>();
    curves.forEach((contestant, curve) ->
        nextRate
            .apply(curve)
            .ifPresent(
                rate -> entries.add(new Entry(contestant, new Load(Load.Kind.EVENTS, rate)))));
    Map<Entry, List<MeasuredRun>> turns = contest.compare(entries, seconds);
    turns.forEach((entry, runs) -> of(entry.contestant()).add(entry.load().perSecond(), runs));
    return turns;
  }

  LatencyCurve of(Contestant contestant) {
    return Objects.requireNonNull(curves.get(contestant));
  }

  /** Gives an empty table its columns, and a row for each of the rates that was offered. */
  void fill(Table table) {
    table.column("events/s", "%,d");
    for (Contestant it : curves.keySet()) {
      table.column(it.title() + ": p50, ms").column("p99, ms").column("% of the CPU");
    }
    for (int rate : rates) {
      List<Object> row = new ArrayList<>(List.of(rate));
      for (LatencyCurve curve : curves.values()) {
        for (Figure figure : List.of(Figure.P50_MILLIS, Figure.P99_MILLIS, Figure.CPU_PERCENT)) {
          row.add(curve.median(rate, figure).map(Page::number).orElse(""));
        }
      }
      if (curves.values().stream().anyMatch(it -> it.median(rate, Figure.RATE).isPresent())) {
        table.print(row.toArray());
      }
    }
  }
}
