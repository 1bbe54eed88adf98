package io.troupe.bench;

import static java.util.stream.Collectors.joining;

import io.troupe.bench.Phase.Entry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The turns of a {@link Contest} as Markdown: a table of ratios, and one of all figures. */
final class ContestReport {
  private static final List<Figure> DETAILS =
      List.of(
          Figure.RATE,
          Figure.P50_MILLIS,
          Figure.P99_MILLIS,
          Figure.CPU_MICROS,
          Figure.HEAP_BYTES,
          Figure.COMPILING_PERCENT,
          Figure.OTHERS_PERCENT,
          Figure.STORED_EVENTS);

  private record Key(Phase phase, Entry entry) {}

  private final Map<Phase, List<Contestant>> phases;
  private final Map<Key, List<MeasuredRun>> turns = new LinkedHashMap<>();
  private final Map<Contestant, Double> readBack = new EnumMap<>(Contestant.class);
  private final Map<Contestant, String> settings = new EnumMap<>(Contestant.class);

  ContestReport(Map<Phase, List<Contestant>> phases) {
    this.phases = phases;
  }

  /** Returns the figures of a turn, for the progress line. */
  static String summary(MeasuredRun run) {
    return DETAILS.stream()
        .map(figure -> figure.show(run.get(figure)) + " " + figure.title())
        .collect(joining(", "));
  }

  /** Adds an entry's turn of the next round. */
  void add(Phase phase, Entry entry, MeasuredRun run) {
    turns.computeIfAbsent(new Key(phase, entry), key -> new ArrayList<>()).add(run);
  }

  void addReadBack(Contestant contestant, MeasuredRun result) {
    readBack.merge(contestant, result.get(Figure.VERIFIED), Double::sum);
    if (!result.settings().isEmpty()) {
      settings.put(contestant, result.settings());
    }
  }

  @Override
  public String toString() {
    return ratios() + details() + contestants();
  }

  private String ratios() {
    StringBuilder rows = new StringBuilder();
    phases.forEach(
        (phase, contestants) -> {
          for (Entry subject : phase.subjects(contestants)) {
            for (Entry reference : phase.references(contestants)) {
              rows.append(ratio(phase, new Key(phase, subject), new Key(phase, reference)));
            }
          }
        });
    return rows.isEmpty()
        ? ""
        : "| | Troupe | against | its figure | ratio | range |\n|---|--:|---|--:|--:|--:|\n"
            + rows
            + "\n";
  }

  /** The ratio is the median of those of the rounds, and not the ratio of the two medians. */
  private String ratio(Phase phase, Key subject, Key reference) {
    Figure figure = phase.figure();
    double[] ours = values(subject, figure).toArray();
    double[] theirs = values(reference, figure).toArray();
    double[] ratios =
        IntStream.range(0, ours.length).mapToDouble(i -> ours[i] / theirs[i]).sorted().toArray();
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s | **%.2f** | %.2f to %.2f |\n",
        (phase.title() + " " + subject.entry().load().remark()).strip() + sleeping(subject),
        figure.show(median(DoubleStream.of(ours))),
        reference.entry() + sleeping(reference),
        figure.show(median(DoubleStream.of(theirs))),
        median(DoubleStream.of(ratios)),
        ratios[0],
        ratios[ratios.length - 1]);
  }

  private String sleeping(Key key) {
    Figure count = Figure.SLEEPING_ENTITIES;
    return key.entry().load().measuresHeap()
        ? " (" + count.show(median(values(key, count))) + " asleep)"
        : "";
  }

  private String details() {
    StringBuilder table = new StringBuilder("| phase | contestant |");
    DETAILS.forEach(figure -> table.append(" ").append(figure.title()).append(" |"));
    table.append(" failed requests |\n|---|---|").append("--:|".repeat(DETAILS.size() + 1));
    for (Key key : turns.keySet()) {
      table.append("\n| %s | %s |".formatted(key.phase(), key.entry()));
      for (Figure figure : DETAILS) {
        table.append(" ").append(figure.show(median(values(key, figure)))).append(" |");
      }
      table.append(" ").append(Figure.TROUBLED.show(values(key, Figure.TROUBLED).sum()));
      table.append(" |");
    }
    return table + "\n\n";
  }

  private String contestants() {
    return readBack.entrySet().stream()
        .map(
            read ->
                "- %s: %s writes read back. %s"
                    .formatted(
                        read.getKey().title(),
                        Figure.VERIFIED.show(read.getValue()),
                        settings.getOrDefault(read.getKey(), ""))
                    .strip())
        .collect(joining("\n", "", "\n"));
  }

  private DoubleStream values(Key key, Figure figure) {
    return turns.getOrDefault(key, List.of()).stream().mapToDouble(run -> run.get(figure));
  }

  private static double median(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }
}
