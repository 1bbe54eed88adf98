package io.troupe.protocols.support;

import java.time.Duration;

/**
 * The time between two {@link Beat}s, and the time for which the support for a heartbeat lasts. The
 * unit is that of the wire, so that two nodes compute with the same numbers.
 */
public record SupportTiming(int beatMillis, int leaseMillis) {
  /** The timing of a node that announces none. Release 2c5f7b03 and earlier have no other. */
  public static final SupportTiming DEFAULT = new SupportTiming(100, 600);

  public SupportTiming {
    if (beatMillis < 1 || leaseMillis < 1) {
      throw new IllegalArgumentException(
          "invalid timing: a heartbeat interval of "
              + beatMillis
              + " ms, a lease of "
              + leaseMillis
              + " ms");
    }
  }

  /**
   * Returns the timing that two nodes use with each other; both get the same result. Each value
   * departs from the default only as far as both nodes want. So a node with the default timing,
   * which may be unable to use another, never has to.
   */
  public SupportTiming agreedWith(SupportTiming other) {
    return new SupportTiming(
        median(beatMillis, other.beatMillis, DEFAULT.beatMillis),
        median(leaseMillis, other.leaseMillis, DEFAULT.leaseMillis));
  }

  public Duration beat() {
    return Duration.ofMillis(beatMillis);
  }

  public Duration lease() {
    return Duration.ofMillis(leaseMillis);
  }

  private static int median(int a, int b, int c) {
    return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
  }
}
