package io.troupe.sharding.internal.entity.routing;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the messages that a region holds, and reports those that it drops. Belongs to the region.
 */
public final class Backlog {
  private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(1);

  private final String type;
  private final int mostMessages;
  private final Duration longest;
  private final LongSupplier clock;

  /** The number of messages that were dropped since the last report, by reason. */
  private final Map<String, Integer> dropped = new TreeMap<>();

  private int held;
  private long nextReportNanos = Long.MIN_VALUE;

  public Backlog(String type, int mostMessages, Duration longest, LongSupplier clock) {
    this.type = type;
    this.mostMessages = mostMessages;
    this.longest = longest;
    this.clock = clock;
  }

  /** Counts a message as held and returns true, or as dropped if there is no room. */
  boolean admit() {
    if (held >= mostMessages) {
      drop("troupe.sharding.entities.max-held-messages wait already");
      return false;
    }
    held++;
    return true;
  }

  /** Counts a message as held no more. */
  void release() {
    held--;
  }

  /** Returns whether a message that came at this time has waited too long. */
  boolean hasExpired(long sinceNanos) {
    return clock.getAsLong() - sinceNanos > longest.toNanos();
  }

  /** Counts a message as dropped. */
  public void drop(String why) {
    dropped.merge(why, 1, Integer::sum);
  }

  /** Returns the number of messages that are held. */
  public int size() {
    return held;
  }

  /** Returns whether nothing is held, and nothing is left to report. */
  public boolean isEmpty() {
    return held == 0 && dropped.isEmpty();
  }

  /** Logs what was dropped, at most once a second. */
  public void report() {
    if (!dropped.isEmpty() && clock.getAsLong() >= nextReportNanos) {
      nextReportNanos = clock.getAsLong() + BETWEEN_REPORTS.toNanos();
      dropped.forEach(
          (why, count) ->
              LOG.warn("{} messages to entities of type {} are dropped: {}", count, type, why));
      dropped.clear();
    }
  }
}
