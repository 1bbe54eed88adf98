package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** The turns of {@link BusyBenchmark} as Markdown. */
final class BusyReport {
  private static final List<Figure> FIGURES =
      List.of(
          Figure.SECONDS,
          Figure.MAX_MILLIS,
          Figure.P50_MILLIS,
          Figure.P99_MILLIS,
          Figure.P99_RATIO,
          Figure.LATE,
          Figure.TROUBLED,
          Figure.USED_MEBIBYTES,
          Figure.PEAK_MEBIBYTES,
          Figure.CPU_PERCENT,
          Figure.OTHERS_PERCENT);

  /** A median would hide these figures of a single round. */
  private static final Set<Figure> OF_WORST_ROUND =
      Set.of(Figure.MAX_MILLIS, Figure.LATE, Figure.TROUBLED);

  private final Map<String, List<MeasuredRun>> rows = new LinkedHashMap<>();

  /** Returns the figures of some waits in nanoseconds; none if nothing has waited. */
  static Map<Figure, Double> figuresOf(Done done) {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    Histogram nanos = done.latencies();
    if (nanos.getTotalCount() > 0) {
      figures.put(Figure.P50_MILLIS, nanos.getValueAtPercentile(50) / 1e6);
      figures.put(Figure.P99_MILLIS, nanos.getValueAtPercentile(99) / 1e6);
      figures.put(Figure.MAX_MILLIS, nanos.getMaxValue() / 1e6);
      figures.put(
          Figure.LATE,
          (double)
              (nanos.getTotalCount()
                  - nanos.getCountBetweenValues(0, TimeUnit.SECONDS.toNanos(1))));
      figures.put(Figure.TROUBLED, (double) done.failures());
    }
    return figures;
  }

  /** Adds a turn, and returns it with its ratio to the last turn without work. */
  MeasuredRun add(Work work, MeasuredRun turn) {
    List<MeasuredRun> without = work == Work.NONE ? List.of(turn) : rows.get(Work.NONE.toString());
    MeasuredRun compared =
        without == null
            ? turn
            : turn.with(
                Figure.P99_RATIO,
                turn.get(Figure.P99_MILLIS)
                    / without.get(without.size() - 1).get(Figure.P99_MILLIS));
    rows.computeIfAbsent(work.toString(), first -> new ArrayList<>()).add(compared);
    return compared;
  }

  void addLags(Done lags) {
    rows.computeIfAbsent("live: its lag", first -> new ArrayList<>())
        .add(new MeasuredRun(figuresOf(lags), ""));
  }

  @Override
  public String toString() {
    Table table = new Table().text("work");
    FIGURES.forEach(figure -> table.column(figure.title()));
    rows.forEach((name, turns) ->
        table.row(
            Stream.concat(Stream.of(name), FIGURES.stream().map(it -> cell(turns, it))).toArray()));
    return table.toString();
  }

  private static String cell(List<MeasuredRun> turns, Figure figure) {
    Sample sample = Sample.of(turns, figure);
    return turns.get(0).figures().containsKey(figure)
        ? figure.show(OF_WORST_ROUND.contains(figure) ? sample.percentile(100) : sample.median())
        : "";
  }
}
