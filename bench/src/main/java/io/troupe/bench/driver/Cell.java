package io.troupe.bench.driver;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * One load of a {@link Comparison}, which is put on each contestant.
 *
 * @param parameters tell it from the other loads, in the first columns of the table
 */
public record Cell(List<String> parameters, Run run) {
  /** Measures one contestant in this JVM. */
  public interface Run {
    /**
     * Returns the figures, or throws if something that was acknowledged is lost.
     *
     * @param directory for the data; does not exist yet
     */
    MeasuredRun measure(String contestant, Path directory);
  }

  public static Cell of(List<?> parameters, Run run) {
    return new Cell(
        parameters.stream().map(it -> it.toString().toLowerCase(Locale.ROOT)).toList(), run);
  }

  @Override
  public String toString() {
    return String.join(" x ", parameters);
  }
}
