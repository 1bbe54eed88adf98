package io.troupe.sharding.internal.base;

import java.time.Duration;

/** Pauses between attempts, which double from {@code first} up to {@code longest}. */
public record Backoff(Duration first, Duration longest) {
  /** Returns the pause that follows so many earlier pauses. */
  public Duration pause(long earlierPauses) {
    Duration pause = first;
    for (long i = 0; i < earlierPauses && pause.compareTo(longest) < 0; i++) {
      pause = after(pause);
    }
    return bounded(pause);
  }

  /** Returns the pause that follows {@code last}. */
  public Duration after(Duration last) {
    return bounded(last.multipliedBy(2));
  }

  private Duration bounded(Duration pause) {
    return pause.compareTo(longest) < 0 ? pause : longest;
  }
}
