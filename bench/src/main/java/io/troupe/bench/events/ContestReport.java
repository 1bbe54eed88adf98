package io.troupe.bench.events;

import static java.util.stream.Collectors.joining;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Phase.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
  private final Map<Contestant, Double> readBack = new LinkedHashMap<>();
  private final Map<Contestant, String> settings = new LinkedHashMap<>();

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
    Table table =
        new Table()
            .text("")
            .column("Troupe")
            .text("against")
            .column("its figure")
            .column("ratio", "**%.2f**")
            .column("range");
    phases.forEach(
        (phase, contestants) -> {
          for (Entry subject : phase.subjects(contestants)) {
            for (Entry reference : phase.references(contestants)) {
              addRatio(table, phase, new Key(phase, subject), new Key(phase, reference));
            }
          }
        });
    return table + "\n";
  }

  /** The ratio is the median of those of the rounds, and not the ratio of the two medians. */
  private void addRatio(Table table, Phase phase, Key subject, Key reference) {
    Sample ratios = Sample.ofRatios(runs(subject), runs(reference), phase.figure());
    table.row(
        (phase.title() + " " + subject.entry().load().remark()).strip() + sleeping(subject),
        median(subject, phase.figure()),
        reference.entry() + sleeping(reference),
        median(reference, phase.figure()),
        ratios.median(),
        ratios.range("%.2f to %.2f", 0, 100));
  }

  private String sleeping(Key key) {

    return key.entry().load().measuresHeap()
        ? " (" + median(key, Figure.SLEEPING_ENTITIES) + " asleep)"
        : "";
  }

  private String details() {
    Table table = new Table().text("phase").text("contestant");
    DETAILS.forEach(figure -> table.column(figure.title()));
    table.column("failed requests", "%,.0f");
    for (Key key : turns.keySet()) {
      List<Object> row = new ArrayList<>(List.of(key.phase(), key.entry()));
      DETAILS.forEach(figure -> row.add(median(key, figure)));
      row.add(runs(key).stream().mapToDouble(run -> run.get(Figure.TROUBLED)).sum());
      table.row(row.toArray());
    }
    return table + "\n";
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

  private List<MeasuredRun> runs(Key key) {
    return turns.getOrDefault(key, List.of());
  }

  private String median(Key key, Figure figure) {
    return figure.show(Sample.of(runs(key), figure).median());
  }
}
