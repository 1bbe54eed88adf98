package io.troupe.actors.internal.transport.calls;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the ticks in which a call has not moved. A pause of this node is one tick, and so ends no
 * call. Thread-safe.
 */
final class Silence {
  static final Duration TICK = Duration.ofMillis(250);
  private static final long MAX_TICKS = Duration.ofSeconds(5).dividedBy(TICK);

  private final AtomicInteger ticks = new AtomicInteger();
  private volatile boolean isOver;

  void moved() {
    ticks.set(0);
  }

  /** Counts a tick, and returns whether the call is over. */
  boolean tick() {
    if (ticks.incrementAndGet() > MAX_TICKS) {
      end();
    }
    return isOver;
  }

  /** Ends the call, so that no more of it is sent. */
  void end() {
    isOver = true;
  }

  boolean isOver() {
    return isOver;
  }
}
