package io.troupe.management.internal.routes;

import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ring.Finding;
import java.util.ArrayList;
import java.util.Comparator;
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

  /** Returns a finding for each problem that lasts, the gravest first. */
  public List<Finding> with(List<Finding> ofStore, HealthAnswer readiness) {
    List<Finding> all = new ArrayList<>(ofStore);
    if (!readiness.isYes()) {
      readiness.reasons().stream()
          .filter(reason -> ofStore.stream().noneMatch(it -> reason.startsWith(it.summary())))
          .forEach(reason -> all.add(notReady("not ready: " + reason)));
    }
    if (failingWorkers > 0) {
      all.add(
          new Finding(
              "projection-fails",
              Finding.Severity.WARNING,
              List.of(),
              "Workers of projections that fail: " + failingWorkers,
              "see `troupe projection list`"));
    }
    return all.stream().sorted(Comparator.comparing(Finding::severity)).toList();
  }

  static Finding notReady(String reason) {
    return new Finding("not-ready", Finding.Severity.WARNING, List.of(), reason, "");
  }

  public static List<String> lines(List<Finding> findings) {
    return findings.stream().map(Finding::line).toList();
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
