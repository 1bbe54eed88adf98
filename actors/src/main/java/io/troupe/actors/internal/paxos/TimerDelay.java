package io.troupe.actors.internal.paxos;

import io.troupe.actors.spi.Surroundings;
import java.time.Duration;

/** Computes how long a timer must run to wake a role at a moment. */
public final class TimerDelay {
  private TimerDelay() {}

  /** At least one millisecond, and never before {@code nanos}. */
  public static Duration after(Surroundings surroundings, long nanos) {
    long left = nanos - surroundings.nanoTime();
    return Duration.ofMillis(Math.max(1, (left + 999_999) / 1_000_000));
  }
}
