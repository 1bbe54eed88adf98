package io.troupe.bench.events;

import java.util.Locale;

/** The kinds of work for which no caller waits, in the order of {@link BusyBenchmark}. */
enum Work {
  NONE,
  REPLAY,
  LIVE,
  QUERY,
  VIEW,
  SEARCH,
  BACKUP,
  EXPORT,
  TABLES,
  COPY,
  ERASURE,
  TIMERS,
  FAILING,
  EXPIRY,
  REFILL,
  REMEMBERED,
  KILL;

  /** Returns whether the work has no end of its own, and is watched for a set time. */
  boolean isEndless() {
    return this == NONE || this == LIVE;
  }

  /** Returns whether the last node is killed for it. That node then has no callers. */
  boolean killsNode() {
    return this == REFILL || this == KILL;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
