package io.troupe.management.internal.audit;

import io.troupe.sharding.spi.Order;
import io.troupe.sharding.spi.Requester;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps a flood of requests from filling the audit trail. In each interval, the first of equal
 * lines is written at once, and the others are counted. Each name and result has its own budget, so
 * that a stranger's flood cannot hide what a token's owner has tried. Thread-safe.
 */
final class Repeats {
  static final int MAX_DIFFERENT_LINES = 50;

  record Line(Requester requester, Order order, String result) {}

  private record Budget(String who, String result) {}

  private final Consumer<Line> trail;
  private final Consumer<Runnable> afterInterval;

  /** Counts the lines that were not written. The credentials of the node bound the names. */
  private final Map<Budget, Map<Line, Long>> unwritten = new LinkedHashMap<>();

  Repeats(Consumer<Line> trail, Consumer<Runnable> afterInterval) {
    this.trail = trail;
    this.afterInterval = afterInterval;
  }

  synchronized void add(Line line) {
    boolean beginsInterval = unwritten.isEmpty();
    String who = line.requester().who();
    Map<Line, Long> counts =
        unwritten.computeIfAbsent(new Budget(who, line.result()), any -> new LinkedHashMap<>());
    if (counts.containsKey(line)) {
      counts.merge(line, 1L, Long::sum);
    } else if (counts.size() < MAX_DIFFERENT_LINES) {
      counts.put(line, 0L);
      trail.accept(line);
    } else {
      counts.merge(
          new Line(new Requester(who, "various"), Order.of("various", ""), line.result()),
          1L,
          Long::sum);
    }
    if (beginsInterval) {
      afterInterval.accept(this::sumUp);
    }
  }

  private synchronized void sumUp() {
    for (Map<Line, Long> counts : unwritten.values()) {
      counts.forEach((line, count) -> {
        if (count > 0) {
          trail.accept(
              new Line(line.requester(), line.order().with("count", count), line.result()));
        }
      });
    }
    unwritten.clear();
  }
}
