package io.troupe.management.internal.dashboard;

import io.troupe.management.internal.dashboard.DashboardReport.Failures;
import java.time.Duration;
import java.util.ArrayDeque;

/** Adds up the asks that have failed in the last five minutes. Not thread-safe. */
final class RecentFailures {
  static final Duration KEPT = Duration.ofMinutes(5);

  private record Second(long nanos, Failures failures) {}

  private final ArrayDeque<Second> seconds = new ArrayDeque<>();

  /** Takes the failures of one second, and returns the sum. */
  Failures add(Failures failures, long nanos) {
    if (!failures.equals(Failures.NONE)) {
      seconds.add(new Second(nanos, failures));
    }
    seconds.removeIf(it -> nanos - it.nanos() > KEPT.toNanos());
    return seconds.stream().map(Second::failures).reduce(Failures.NONE, Failures::plus);
  }
}
