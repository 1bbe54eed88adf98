package io.troupe.sharding.internal.base;

import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Makes a finding of failures that come again and again, until they end. Thread-safe. */
public final class RepeatedFailures {
  /** Longer than the usual pauses before a worker or a projection is started again. */
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

  private static final int MAX_SUBJECTS = 100;

  private record Series(int failures, long lastNanos, Finding finding) {}

  private final int least;
  private final LongSupplier clock;
  private final Map<String, Series> bySubject = new TreeMap<>();

  /**
   * @param least the failures of one subject that make a finding
   * @param clock monotonic, in nanoseconds
   */
  public RepeatedFailures(int least, LongSupplier clock) {
    this.least = least;
    this.clock = clock;
  }

  /** Notes a failure of a subject, such as a worker. */
  public synchronized void add(String subject, Finding finding) {
    forgetEnded();
    Series before = bySubject.get(subject);
    if (before != null || bySubject.size() < MAX_SUBJECTS) {
      int failures = before == null ? 1 : Math.min(least, before.failures() + 1);
      bySubject.put(subject, new Series(failures, clock.getAsLong(), finding));
    }
  }

  public synchronized List<Finding> problems() {
    forgetEnded();
    return bySubject.values().stream()
        .filter(it -> it.failures() == least)
        .map(Series::finding)
        .distinct()
        .toList();
  }

  private void forgetEnded() {
    bySubject.values().removeIf(it -> clock.getAsLong() - it.lastNanos() > QUIET_NANOS);
  }
}
