package io.troupe.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The figures of all runs, round after round. Makes tables of medians and their ratios in Markdown.
 *
 * @param <C> a load
 */
final class Results<C extends Results.Load> {
  /** The runs of all rounds, by load in the order measured, then by the name of the contender. */
  private final Map<C, Map<String, List<MeasuredRun>>> all = new LinkedHashMap<>();

  private final Map<Turn<C>, String> failed = new LinkedHashMap<>();

  /** A load that is put on everyone. */
  interface Load {
    /** Returns what this load has in the first columns of a table. */
    List<String> columns();
  }

  /** A column with the ratio of a figure to that of somebody else. */
  record Ratio(Figure figure, String to) {}

  void add(Turn<C> turn, MeasuredRun run) {
    all.computeIfAbsent(turn.cell(), load -> new LinkedHashMap<>())
        .computeIfAbsent(turn.name(), name -> new ArrayList<>())
        .add(run);
  }

  void addFailure(Turn<C> turn, String why) {
    failed.put(turn, why);
  }

  /** Returns whether the same contender has failed under the same load, in any round. */
  boolean hasFailed(Turn<C> turn) {
    return failed.keySet().stream()
        .anyMatch(other -> other.name().equals(turn.name()) && other.cell().equals(turn.cell()));
  }

  /** Returns a sentence for each run that failed. */
  String failures() {
    return failed.values().stream()
        .map(why -> "\n" + why + ". It was not repeated.\n")
        .collect(Collectors.joining());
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

  /**
   * Returns a table with a line for everyone under every load; nothing if there are no such loads.
   *
   * @param heads of the columns of a load
   */
  String table(Predicate<C> which, List<String> heads, List<Figure> figures, List<Ratio> ratios) {
    if (all.keySet().stream().noneMatch(which)) {
      return "";
    }
    List<String> head = new ArrayList<>(heads);
    head.add("of");
    figures.forEach(figure -> head.add(figure.title()));
    ratios.forEach(ratio -> head.add(ratio.figure().title() + " to " + ratio.to()));
    StringBuilder out = new StringBuilder("\n").append(line(head));
    out.append("|").append("--:|".repeat(head.size())).append('\n');
    all.forEach(
        (load, runs) -> {
          if (which.test(load)) {
            runs.keySet().forEach(name -> out.append(line(row(load, name, figures, ratios))));
          }
        });
    return out.toString();
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private List<String> row(C load, String name, List<Figure> figures, List<Ratio> ratios) {
    List<MeasuredRun> runs = runs(load, name);
    List<String> row = new ArrayList<>(load.columns());
    row.add(name);
    for (Figure figure : figures) {
      String median =
          runs.get(0).figures().containsKey(figure) ? figure.show(median(runs, figure)) : "";
      row.add(median + (figure == Figure.RATE ? range(runs) : ""));
    }
    for (Ratio ratio : ratios) {
      List<MeasuredRun> others = runs(load, ratio.to());
      row.add(
          ratio.to().equals(name) || others.isEmpty()
              ? ""
              : String.format(
                  Locale.ROOT,
                  "%.2f",
                  median(runs, ratio.figure()) / median(others, ratio.figure())));
    }
    return row;
  }

  private List<MeasuredRun> runs(C load, String name) {
    return all.getOrDefault(load, Map.of()).getOrDefault(name, List.of());
  }

  /** Returns the least and the largest rate, if there were several rounds. */
  private static String range(List<MeasuredRun> runs) {
    double[] sorted = sorted(runs, Figure.RATE);
    return sorted.length == 1
        ? ""
        : String.format(Locale.ROOT, " (%,.0f-%,.0f)", sorted[0], sorted[sorted.length - 1]);
  }

  /** Returns the middle one, or the mean of the two in the middle. */
  static double median(List<MeasuredRun> runs, Figure figure) {
    double[] sorted = sorted(runs, figure);
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  private static double[] sorted(List<MeasuredRun> runs, Figure figure) {
    return runs.stream().mapToDouble(run -> run.get(figure)).sorted().toArray();
  }
}
