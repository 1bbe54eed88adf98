package io.troupe.bench.size;

import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Store;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/**
 * The table of a run. Each figure is also printed at once, so that a later failure does not lose
 * it.
 */
final class Report {
  /** The lines of the table. Less is better in each. */
  enum Line {
    RESTORE("restore into three replicas, s"),
    REFILL("refill of a lost disk, s"),
    BACKUP("backup, s"),
    ALL("reading all events, s"),
    TAGS("reading all events by tag, s"),
    REPLAY("a new projection's replay beside callers, s"),
    REPLAY_P99("p99 of those callers, ms"),
    WARM("recovery of 100 events, warm, ms"),
    COLD("recovery of 100 events, cold, ms"),
    WRITES_P99("p99 of writes to old entities, ms"),
    FAILED("failed asks beside the replay and among those writes"),
    REFILL_SLOWEST("slowest ask beside a refill, ms"),
    REFILL_FAILED("failed asks beside a refill"),
    BACKUP_SLOWEST("slowest ask beside a backup, ms"),
    BACKUP_FAILED("failed asks beside a backup"),
    STATE_WRITES("bytes that the state writes for each byte stored"),
    NODE_WRITES("the same with the journal"),
    MEMORY("most memory of a node beside its heap, MiB"),
    DISK("one replica on disk, GB");

    private final String title;

    Line(String title) {
      this.title = title;
    }

    private boolean countsFailures() {
      return this == FAILED || this == REFILL_FAILED || this == BACKUP_FAILED;
    }

    private String show(double value) {
      return String.format(Locale.ROOT, countsFailures() || value >= 100 ? "%,.0f" : "%.2f", value);
    }
  }

  private final Map<Line, Map<Store, Double>> figures = new EnumMap<>(Line.class);

  /** Adds a value to what the line has for this side. */
  void add(Store side, Line line, double value) {
    figures.computeIfAbsent(line, _ -> new EnumMap<>(Store.class)).merge(side, value, Double::sum);
    System.err.println(side + ", " + line.title + ": " + line.show(value));
  }

  boolean hasFailedAsksOfTroupe() {
    return figures.entrySet().stream()
        .anyMatch(it ->
            it.getKey().countsFailures() && it.getValue().getOrDefault(Store.TROUPE, 0.0) > 0);
  }

  @Override
  public String toString() {
    Table table =
        new Table().text("").column("Troupe").column("PostgreSQL").column("times as good");
    figures.forEach((line, sides) -> {
      Double ours = sides.get(Store.TROUPE);
      Double theirs = sides.get(Store.POSTGRESQL);
      boolean hasRatio = !line.countsFailures();
      table.row(
          line.title,
          ours == null ? "" : line.show(ours),
          theirs == null ? "" : line.show(theirs),
          ours != null && theirs != null && hasRatio ? line.show(theirs / ours) : "");
    });
    return table.toString();
  }
}
