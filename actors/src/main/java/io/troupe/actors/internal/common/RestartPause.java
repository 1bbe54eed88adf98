package io.troupe.actors.internal.common;

import java.time.Duration;

/**
 * The pause before a replica that failed starts again: one second at first, and two after each
 * further run that lasted no longer than five. When a disk works again, a replica may still fail
 * once on its journal and once on its state, and must serve within ten seconds all the same.
 */
public final class RestartPause {
  static final Duration SHORTEST = Duration.ofSeconds(1);
  static final Duration LONGEST = Duration.ofSeconds(2);
  private static final Duration SHORT_LIFE = Duration.ofSeconds(5);

  private boolean hasFailedBefore;

  /** The pause after a run of {@code lived}. */
  public Duration after(Duration lived) {
    boolean isRepeated = hasFailedBefore && lived.compareTo(SHORT_LIFE) <= 0;
    hasFailedBefore = true;
    return isRepeated ? LONGEST : SHORTEST;
  }
}
