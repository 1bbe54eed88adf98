package io.troupe.bench.driver;

import io.troupe.bench.driver.Comparison.Ratio;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The figures of all runs of a {@link Comparison}, and the table of their medians. */
final class Results {
  /** The runs of all rounds, by load in the order measured, then by the name of the contender. */
  private final Map<Cell, Map<String, List<MeasuredRun>>> all = new LinkedHashMap<>();

  void add(Turn turn, MeasuredRun run) {
    all.computeIfAbsent(turn.cell(), load -> new LinkedHashMap<>())
        .computeIfAbsent(turn.name(), name -> new ArrayList<>())
        .add(run);
  }

  /** Returns the settings of each, as a list. */
  String settings() {
    Map<String, String> settings = new TreeMap<>();
    all.values()
        .forEach(runs -> runs.forEach((name, of) -> settings.put(name, of.get(0).settings())));
    StringBuilder out = new StringBuilder();
    settings.forEach(
        (name, of) -> out.append("- ").append(name).append(": ").append(of).append('\n'));
    return out.toString();
  }

  /** Returns a table with a row for each contestant under each load. */
  String table(List<String> heads, List<Figure> figures, List<Ratio> ratios) {
    Table table = new Table();
    heads.forEach(table::column);
    table.column("of");
    figures.forEach(figure -> table.column(figure.title()));
    ratios.forEach(ratio -> table.column(ratio.figure().title() + " to " + ratio.to()));
    all.forEach((cell, byName) ->
        byName.forEach((name, runs) -> {
          List<String> row = new ArrayList<>(cell.parameters());
          row.add(name);
          figures.forEach(figure -> row.add(median(runs, figure)));
          for (Ratio ratio : ratios) {
            List<MeasuredRun> others = ratio.to().equals(name) ? null : byName.get(ratio.to());
            row.add(others == null ? "" : ratio(runs, others, ratio.figure()));
          }
          table.row(row.toArray());
        }));
    return table.toString();
  }

  /** The rate of several rounds comes with its range. A figure that was not measured is blank. */
  private static String median(List<MeasuredRun> runs, Figure figure) {
    if (!runs.get(0).figures().containsKey(figure)) {
      return "";
    }
    Sample sample = Sample.of(runs, figure);
    boolean hasRange = figure == Figure.RATE && runs.size() > 1;
    return figure.show(sample.median()) + (hasRange ? sample.range(" (%,.0f-%,.0f)", 0, 100) : "");
  }

  private static String ratio(List<MeasuredRun> ours, List<MeasuredRun> theirs, Figure figure) {
    return String.format(
        Locale.ROOT, "%.2f", Sample.of(ours, figure).median() / Sample.of(theirs, figure).median());
  }
}
