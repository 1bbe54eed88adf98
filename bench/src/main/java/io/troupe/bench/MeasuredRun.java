package io.troupe.bench;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * The figures of one run. They travel from the measuring JVM to its parent as a properties file.
 *
 * @param settings the settings that decide the result, for the report
 */
record MeasuredRun(Map<Figure, Double> figures, String settings) {
  private static final String SETTINGS = "settings";

  /**
   * Returns the figures that every benchmark has.
   *
   * @param nanos latencies
   * @param used by this process in the measured time
   */
  static MeasuredRun of(
      long events, Histogram nanos, ResourceUse used, Map<String, String> settings) {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    figures.put(Figure.RATE, events / (used.wallNanos() / 1e9));
    figures.put(Figure.P50_MILLIS, nanos.getValueAtPercentile(50) / 1e6);
    figures.put(Figure.P90_MILLIS, nanos.getValueAtPercentile(90) / 1e6);
    figures.put(Figure.P99_MILLIS, nanos.getValueAtPercentile(99) / 1e6);
    figures.put(Figure.P999_MILLIS, nanos.getValueAtPercentile(99.9) / 1e6);
    figures.put(Figure.MAX_MILLIS, nanos.getMaxValue() / 1e6);
    figures.put(Figure.CPU_MICROS, used.cpuNanos() / 1e3 / events);
    figures.put(Figure.HEAP_BYTES, used.allocatedBytes() / (double) events);
    figures.put(Figure.THREADS, (double) used.threads());
    figures.put(Figure.OTHERS_PERCENT, used.shareOfOthers() * 100);
    figures.put(Figure.COMPILING_PERCENT, used.shareOfCompiler() * 100);
    return new MeasuredRun(
        figures,
        settings.entrySet().stream()
            .map(setting -> setting.getKey() + "=" + setting.getValue())
            .collect(Collectors.joining(", ")));
  }

  /** Adds a figure. */
  MeasuredRun with(Figure figure, double value) {
    Map<Figure, Double> more = new EnumMap<>(figures);
    more.put(figure, value);
    return new MeasuredRun(more, settings);
  }

  /** Adds a count. */
  MeasuredRun with(Figure figure, long count) {
    return with(figure, (double) count);
  }

  /** Returns a figure; 0 if it was not measured. */
  double get(Figure figure) {
    return figures.getOrDefault(figure, 0.0);
  }

  void save(Path file) throws IOException {
    Properties out = new Properties();
    figures.forEach((figure, value) -> out.setProperty(figure.name(), value.toString()));
    out.setProperty(SETTINGS, settings);
    try (Writer writer = Files.newBufferedWriter(file)) {
      out.store(writer, null);
    }
  }

  static MeasuredRun load(Path file) throws IOException {
    Properties in = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      in.load(reader);
    }
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    for (String name : in.stringPropertyNames()) {
      if (!name.equals(SETTINGS)) {
        figures.put(Figure.valueOf(name), Double.valueOf(in.getProperty(name)));
      }
    }
    return new MeasuredRun(figures, in.getProperty(SETTINGS, ""));
  }

  /** Returns all figures, for the progress line. */
  @Override
  public String toString() {
    return figures.entrySet().stream()
        .map(figure -> figure.getKey().show(figure.getValue()) + " " + figure.getKey().title())
        .collect(Collectors.joining(", "));
  }
}
