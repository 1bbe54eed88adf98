package io.troupe.bench.size;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Store;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** The tables of a run. Each figure is also shown at once, as progress. */
final class Report {

  /** The lines of the table that compares the sides. Less is better in each. */
  enum Line {
    BACKUP("backup, s"),
    RESTORE("restore into three replicas, s"),
    REBUILD("rebuild of a node that has lost its disk, s"),
    ALL("reading all events, s"),
    TAGS("reading all events by ten tags, s"),
    REPLAY("a new projection's replay of %1$,d events, beside %2$,d events/s, s"),
    REPLAY_P99("p99 latency of the writes beside that replay, ms"),
    WARM("recovery of 100 events, warm, ms"),
    COLD("recovery of 100 events, cold, ms"),
    WRITES_P99("p99 latency of %3$,d events/s to sleeping entities, ms"),
    FAILED("failed asks beside the replay and to sleeping entities"),
    DISK("one replica on disk, GB"),
    STATE_WRITES("bytes that RocksDB writes for each byte stored"),
    MEMORY("most memory of a node beside its heap, MiB");

    /** A format for the replayed events, the rate beside the replay, and the rate of writes. */
    private final String title;

    Line(String title) {
      this.title = title;
    }
  }

  private final Plan plan;
  private final Map<Line, Map<Store, Double>> figures = new EnumMap<>(Line.class);
  private final Table besideCallers =
      new Table()
          .text("Troupe's work")
          .column("callers' events/s", "%,d")
          .column("time of the work, s")
          .column("the slowest ask, ms", "%,.0f")
          .column("failed asks", "%,d");
  private boolean hasFailedAsksOfTroupe;

  Report(Plan plan) {
    this.plan = plan;
  }

  /** Adds a value to what the line has for this side. */
  void add(Store side, Line line, double value) {
    figures.computeIfAbsent(line, _ -> new EnumMap<>(Store.class)).merge(side, value, Double::sum);
    hasFailedAsksOfTroupe |= side == Store.TROUPE && line == Line.FAILED && value > 0;
    System.err.println(side + ", " + titleOf(line) + ": " + Page.number(value));
  }

  /** Adds some work of Troupe, with the asks that callers have made meanwhile. */
  void addWorkBesideCallers(String work, int rate, double seconds, ClosedLoop.Done asks) {
    hasFailedAsksOfTroupe |= asks.failures() > 0;
    besideCallers.print(
        work, rate, Page.number(seconds), asks.latencies().getMaxValue() / 1e6, asks.failures());
  }

  boolean hasFailedAsksOfTroupe() {
    return hasFailedAsksOfTroupe;
  }

  private String titleOf(Line line) {
    return String.format(
        Locale.ROOT, line.title, plan.replayed(), Side.RATE_BESIDE_REPLAY, plan.rate());
  }

  void addTo(Page page) {
    Table table =
        new Table()
            .text(Page.number(plan.data().gigabytes()) + " GB")
            .column("Troupe")
            .column("PostgreSQL")
            .column("Troupe / PostgreSQL");
    figures.forEach((line, sides) -> {
      Double ours = sides.get(Store.TROUPE);
      Double theirs = sides.get(Store.POSTGRESQL);
      table.row(
          titleOf(line),
          ours == null ? "" : Page.number(ours),
          theirs == null ? "" : Page.number(theirs),
          ours != null && theirs != null && line != Line.FAILED ? Page.number(ours / theirs) : "");
    });
    page.section("Backup, restore, rebuild and replay", table);
    page.section("A backup or a rebuild beside callers", besideCallers);
  }
}
