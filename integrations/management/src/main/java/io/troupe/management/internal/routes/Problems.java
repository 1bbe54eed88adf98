package io.troupe.management.internal.routes;

import io.troupe.sharding.HealthAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Makes the list of problems that both the status and the dashboard show. Beside the store's own,
 * it has those that only the figures of all nodes reveal.
 *
 * @param timedOutAsks in the last five minutes, with those that were interrupted
 * @param refusedAsks in the last five minutes
 */
public record Problems(long timedOutAsks, long refusedAsks, long failingWorkers) {
  /** The figures before the first report. */
  public static final Problems NONE = new Problems(0, 0, 0);

  /** Returns one line for each problem that lasts. A line names commands between backticks. */
  public List<String> with(List<String> ofStore, HealthAnswer readiness) {
    List<String> all = new ArrayList<>(ofStore);
    if (!readiness.isYes()) {
      readiness.reasons().stream()
          .filter(reason -> !ofStore.contains(reason))
          .forEach(reason -> all.add("not ready: " + reason));
    }
    if (failingWorkers > 0) {
      all.add(
          "Workers of projections that fail: "
              + failingWorkers
              + ". See `troupe projection list`.");
    }
    return List.copyOf(all);
  }

  /** Returns the lines about what has failed lately. Nothing that an operator does ends them. */
  public List<String> recent() {
    List<String> failed = new ArrayList<>();
    if (timedOutAsks > 0) {
      failed.add(asks(timedOutAsks) + " timed out or got interrupted");
    }
    if (refusedAsks > 0) {
      failed.add("an overload refused " + asks(refusedAsks));
    }
    return failed.isEmpty()
        ? List.of()
        : List.of("In the last 5 minutes, " + String.join(", and ", failed) + ".");
  }

  private static String asks(long count) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "ask" : "asks");
  }
}
