package io.troupe.bench.events;

import static java.util.stream.Collectors.joining;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Contest.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The turns of a {@link Contest} as Markdown: a table of all figures, and one of ratios. */
final class ContestReport {
  /** A JVM has finished compiling if it compiles for less than this share of a turn. */
  static final int WARM_PERCENT = 5;

  private static final List<Figure> FIGURES =
      List.of(
          Figure.RATE,
          Figure.P50_MILLIS,
          Figure.P99_MILLIS,
          Figure.MAX_MILLIS,
          Figure.SECONDS,
          Figure.CPU_MICROS,
          Figure.PROXY_MICROS,
          Figure.CPU_PERCENT,
          Figure.TROUBLED,
          Figure.COMPILING_PERCENT,
          Figure.COMPILER_CPU_PERCENT,
          Figure.OTHERS_PERCENT);

  private final Table figures = new Table().text("load").text("contestant");
  private final Table ratios =
      new Table()
          .text("load")
          .text("contestant")
          .text("against")
          .column("rate")
          .column("p50")
          .column("CPU for each");
  private final Map<Contestant, Double> mostCompiling = new HashMap<>();
  private final StringBuilder contestants = new StringBuilder();

  ContestReport() {
    FIGURES.forEach(figure -> figures.column(figure.title()));
    figures.text("warm");
  }

  /** Returns the figures of a turn, for the progress line. */
  static String summary(MeasuredRun run) {
    return FIGURES.stream()
        .map(figure -> figure.show(run.get(figure)) + " " + figure.title())
        .collect(joining(", "));
  }

  /** Adds the turns of entries that have alternated, with their ratios to the last entry. */
  void add(Map<Entry, List<MeasuredRun>> turns) {
    turns.forEach(this::addFigures);
    List<Map.Entry<Entry, List<MeasuredRun>>> all = List.copyOf(turns.entrySet());
    for (int place = 0; place < all.size() - 1; place++) {
      var own = all.get(place);
      var last = all.get(all.size() - 1);
      if (own.getKey().load().perSecond() == last.getKey().load().perSecond()) {
        ratios.row(
            own.getKey().load(),
            own.getKey().contestant().title(),
            last.getKey(),
            Sample.ofRatios(own.getValue(), last.getValue(), Figure.RATE).medianAndRange(),
            Sample.ofRatios(own.getValue(), last.getValue(), Figure.P50_MILLIS).medianAndRange(),
            Sample.ofRatios(own.getValue(), last.getValue(), Figure.CPU_MICROS).medianAndRange());
      }
    }
  }

  private void addFigures(Entry entry, List<MeasuredRun> runs) {
    List<Object> row = new ArrayList<>(List.of(entry.load(), entry.contestant().title()));
    for (Figure figure : FIGURES) {
      Sample sample = Sample.of(runs, figure);
      // A median would hide the failures and the slowest answer of a single turn.
      boolean isWorst = figure == Figure.TROUBLED || figure == Figure.MAX_MILLIS;
      row.add(figure.show(isWorst ? sample.percentile(100) : sample.median()));
    }
    row.add(Sample.of(runs, Figure.COMPILING_PERCENT).median() < WARM_PERCENT ? "yes" : "no");
    figures.row(row.toArray());
    mostCompiling.merge(
        entry.contestant(), Sample.of(runs, Figure.COMPILING_PERCENT).median(), Math::max);
  }

  void addReadBack(Contestant contestant, MeasuredRun result) {
    double compiling = mostCompiling.getOrDefault(contestant, 0.0);
    contestants.append(
        "- %s: %s events read back. Its JVMs %s. %s%n"
            .formatted(
                contestant.title(),
                Figure.VERIFIED.show(result.get(Figure.VERIFIED)),
                compiling < WARM_PERCENT
                    ? "had finished compiling"
                    : "**were still compiling**: raise --warmup",
                result.settings()));
  }

  @Override
  public String toString() {
    return figures + "\n" + ratios + "\n" + contestants;
  }
}
