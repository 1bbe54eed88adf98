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
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The turns of a {@link Contest} as Markdown: all their figures, and the checks of the run. */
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
  private final Map<Contestant, Double> mostCompiling = new HashMap<>();
  private final Map<Contestant, Double> mostOthers = new HashMap<>();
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

  void add(Map<Entry, List<MeasuredRun>> turns) {
    turns.forEach(this::addFigures);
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
    mostOthers.merge(
        entry.contestant(), Sample.of(runs, Figure.OTHERS_PERCENT).median(), Math::max);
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
        String.format(
            Locale.ROOT,
            "- %s: %s wrong and %s missing answers%s. %s events read back. Other processes took up"
                + " to %.0f %% of the cores. Its JVMs %s. %s%n",
            contestant.title(),
            Figure.WRONG.show(counts.get(Figure.WRONG)),
            Figure.MISSING.show(counts.get(Figure.MISSING)),
            counts.settings().isEmpty() ? "" : " (" + counts.settings() + ")",
            Figure.VERIFIED.show(result.get(Figure.VERIFIED)),
            mostOthers.getOrDefault(contestant, 0.0),
            compiling < WARM_PERCENT
                ? "had finished compiling"
                : "**were still compiling**: raise --warmup",
            result.settings()));
  }

  /** Returns the tables of the warm-ups and of all loads. */
  String details() {
    return warmUps + "\n" + figures + "\n";
  }

  /** Returns a line for each contestant, with its bad answers and all that has disturbed it. */
  String checks() {
    return contestants.toString();
  }
}
