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
import java.util.Set;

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
          Figure.HEAP_BYTES,
          Figure.PROXY_MICROS,
          Figure.CPU_PERCENT,
          Figure.WRONG,
          Figure.MISSING,
          Figure.REFUSED,
          Figure.STORED,
          Figure.COMPILING_PERCENT,
          Figure.COMPILER_SHARE,
          Figure.OTHERS_PERCENT);

  /** A median would hide the failures and the slowest answer of a single turn. */
  private static final Set<Figure> SUMMED = Set.of(Figure.WRONG, Figure.MISSING, Figure.REFUSED);

  private final Table warmUps =
      new Table()
          .text("warm-up")
          .column("s from the start", "%.0f")
          .column(Figure.COMPILER_SECONDS.title(), "%.0f")
          .column(Figure.COMPILER_SHARE.title(), "%.0f")
          .column("events", "%,.0f")
          .text("the compilers rest");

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
      double usual = figure == Figure.MAX_MILLIS ? sample.percentile(100) : sample.median();
      row.add(figure.show(SUMMED.contains(figure) ? sample.sum() : usual));
    }
    row.add(Sample.of(runs, Figure.COMPILING_PERCENT).median() < WARM_PERCENT ? "yes" : "no");
    figures.row(row.toArray());
    mostCompiling.merge(
        entry.contestant(), Sample.of(runs, Figure.COMPILING_PERCENT).median(), Math::max);
  }

  void addWarmUp(Contestant contestant, MeasuredRun run, boolean isWarm) {
    warmUps.row(
        contestant.title(),
        run.get(Figure.SECONDS),
        run.get(Figure.COMPILER_SECONDS),
        run.get(Figure.COMPILER_SHARE),
        run.get(Figure.STORED),
        isWarm ? "yes" : "**no**: raise --warmup");
  }

  /** Takes the counts of the whole run, with its warm-up. */
  void addReadBack(Contestant contestant, MeasuredRun result, MeasuredRun counts) {
    double compiling = mostCompiling.getOrDefault(contestant, 0.0);
    contestants.append(
        "- %s: %s wrong and %s missing answers%s. %s events read back. Its JVMs %s. %s%n"
            .formatted(
                contestant.title(),
                Figure.WRONG.show(counts.get(Figure.WRONG)),
                Figure.MISSING.show(counts.get(Figure.MISSING)),
                counts.settings().isEmpty() ? "" : " (" + counts.settings() + ")",
                Figure.VERIFIED.show(result.get(Figure.VERIFIED)),
                compiling < WARM_PERCENT
                    ? "had finished compiling"
                    : "**were still compiling**: raise --warmup",
                result.settings()));
  }

  @Override
  public String toString() {
    return warmUps + "\n" + figures + "\n" + ratios + "\n" + contestants;
  }
}
