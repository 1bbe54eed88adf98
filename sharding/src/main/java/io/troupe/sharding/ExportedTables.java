package io.troupe.sharding;

import java.util.List;

/**
 * The result of {@link ShardingAdmin#exportTables}.
 *
 * @param events the lines in all tables of events
 * @param states the lines in all tables of states
 * @param gaps the lines that lack their event or state. Their field {@code gap} says why
 * @param warnings name the first ten gaps, and count the histories that lack their first events
 */
public record ExportedTables(long events, long states, long gaps, List<String> warnings) {
  /** Copies the list. */
  public ExportedTables {
    warnings = List.copyOf(warnings);
  }
}
