package io.troupe.bench.driver;

import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * The figures of one run. They travel from the measuring JVM to its parent as one line.
 *
 * @param settings the settings that decide the result, for the report
 */
public record MeasuredRun(Map<Figure, Double> figures, String settings) {
  /** Has no figure yet. */
  public static final MeasuredRun NONE = new MeasuredRun(Map.of(), "");

  /**
   * Returns the figures that every benchmark has.
   *
   * @param nanos latencies
   * @param used by this process in the measured time
   */
  public static MeasuredRun of(
      long events, Histogram nanos, ResourceUse used, Map<String, String> settings) {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    figures.put(Figure.RATE, events / (used.wallNanos() / 1e9));
    figures.put(Figure.P50_MILLIS, nanos.getValueAtPercentile(50) / 1e6);
    figures.put(Figure.P99_MILLIS, nanos.getValueAtPercentile(99) / 1e6);
    figures.put(Figure.MAX_MILLIS, nanos.getMaxValue() / 1e6);
    figures.put(Figure.CPU_MICROS, used.cpuNanos() / 1e3 / events);
    figures.put(Figure.HEAP_BYTES, used.allocatedBytes() / (double) events);
    figures.put(Figure.OTHERS_PERCENT, used.shareOfOthers() * 100);
    figures.put(Figure.COMPILING_PERCENT, used.shareOfCompiler() * 100);
    return new MeasuredRun(
        figures,
        settings.entrySet().stream()
            .map(setting -> setting.getKey() + "=" + setting.getValue())
            .collect(Collectors.joining(", ")));
  }

  /** Adds a figure. */
  public MeasuredRun with(Figure figure, double value) {
    Map<Figure, Double> more = new EnumMap<>(Figure.class);
    more.putAll(figures);
    more.put(figure, value);
    return new MeasuredRun(more, settings);
  }

  /** Adds a count. */
  public MeasuredRun with(Figure figure, long count) {
    return with(figure, (double) count);
  }

  /** Returns a figure; 0 if it was not measured. */
  public double get(Figure figure) {
    return figures.getOrDefault(figure, 0.0);
  }

  String toLine() {
    return figures.entrySet().stream().map(figure -> figure + " ").collect(Collectors.joining())
        + "|"
        + settings;
  }

  static MeasuredRun ofLine(String line) {
    String[] parts = line.split("\\|", 2);
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    Pattern.compile("(\\w+)=(\\S+)")
        .matcher(parts[0])
        .results()
        .forEach(
            found -> figures.put(Figure.valueOf(found.group(1)), Double.valueOf(found.group(2))));
    return new MeasuredRun(figures, parts[1]);
  }

  /** Returns all figures, for the progress line. */
  @Override
  public String toString() {
    return figures.entrySet().stream()
        .map(figure -> figure.getKey().show(figure.getValue()) + " " + figure.getKey().title())
        .collect(Collectors.joining(", "));
  }
}
