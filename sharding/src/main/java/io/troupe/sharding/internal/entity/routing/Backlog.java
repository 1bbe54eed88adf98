package io.troupe.sharding.internal.entity.routing;

import io.troupe.sharding.internal.base.pekko.OpenAsk;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Bounds the messages that a region holds, and reports those that it drops. Belongs to the region.
 */
public final class Backlog {
  /** A failover or a usual hand-over is shorter, and so loses no ask, whatever its timeout. */
  private static final Duration MIN_HELD_TIME = Duration.ofSeconds(5);

  private final DroppedMessages dropped;
  private final int maxMessages;
  private final Duration maxTime;
  private final boolean dropsTimedOutAsks;
  private final LongSupplier clock;

  private int held;
  private long nextReportNanos = Long.MIN_VALUE;

  public Backlog(
      DroppedMessages dropped,
      int maxMessages,
      Duration maxTime,
      boolean dropsTimedOutAsks,
      LongSupplier clock) {
    this.dropped = dropped;
    this.maxMessages = maxMessages;
    this.maxTime = maxTime;
    this.dropsTimedOutAsks = dropsTimedOutAsks;
    this.clock = clock;
  }

  /** Counts a message as held and returns true, or drops it if there is no room. */
  boolean admit(EntityMessage message) {
    if (held >= maxMessages) {
      drop(
          message,
          "the region is full: see buffer-size and troupe.sharding.entities.max-held-messages");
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
    return clock.getAsLong() - sinceNanos > maxTime.toNanos();
  }

  long nowNanos() {
    return clock.getAsLong();
  }

  /** Returns whether nobody waits for an ask with a key any more. It is then not sent. */
  boolean isGivenUp(EntityMessage message) {
    return message.isKeyedAsk()
        && (message.isAskOver()
            || clock.getAsLong() - message.sinceNanos()
                > ((Keyed) message.content()).timeoutNanos());
  }

  /** Returns whether a held message is a plain ask that would only delay the callers behind it. */
  boolean isAbandoned(EntityMessage message) {
    OpenAsk ask = message.ask();
    return dropsTimedOutAsks
        && ask != null
        && ask.isAbandoned()
        && !message.isKeyedAsk()
        && clock.getAsLong() - message.sinceNanos() > MIN_HELD_TIME.toNanos();
  }

  /** Publishes a message as dropped, and counts it for the log. */
  public void drop(EntityMessage message, String reason) {
    dropped.add(message, reason);
  }

  /** Drops a command with a key that can never be sent, and fails its ask. */
  public void refuse(EntityMessage keyed, String reason) {
    KeyedAnswer.unseen((Keyed) keyed.content(), reason).sendFor(keyed);
    drop(keyed, reason);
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
      nextReportNanos = clock.getAsLong() + DroppedMessages.BETWEEN_REPORTS.toNanos();
      dropped.report();
    }
  }
}
