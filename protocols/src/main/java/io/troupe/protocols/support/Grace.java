package io.troupe.protocols.support;

import java.time.Duration;

/**
 * The time beyond a lease for which another node may be silent before it is suspected. It is zero
 * while the node's beats are punctual. A late beat shows that one of the two nodes pauses, as a
 * cold JVM on busy cores does, and the next pause may be longer. No support lasts longer for this.
 * Not thread-safe.
 */
final class Grace {
  /** A lease and its grace are at most this together. Downing relies on that. */
  private static final long MAX_SILENCE_NANOS = Duration.ofMillis(1_500).toNanos();

  /**
   * The grace after a late beat is so many times its lateness. A cold JVM's first collection under
   * load can take several times as long as any pause of its start.
   */
  private static final int FACTOR = 8;

  /** The grace shrinks by the time that passes, divided by this. */
  private static final int FADING = 128;

  private final long leaseNanos;
  private long grantedNanos;
  private long grantedAtNanos;

  Grace(long leaseNanos, long nowNanos) {
    this.leaseNanos = leaseNanos;
    this.grantedAtNanos = nowNanos;
  }

  /**
   * Takes the time between two beats. A beat is late after one and a half usual gaps. A gap that no
   * grace would have covered is an outage, and does not count.
   */
  void onGap(long gapNanos, long usualGapNanos, long nowNanos) {
    long lateNanos = gapNanos - usualGapNanos / 2 * 3;
    long wanted = Math.min(FACTOR * lateNanos, MAX_SILENCE_NANOS - leaseNanos);
    if (gapNanos <= MAX_SILENCE_NANOS && wanted > nanosAt(nowNanos)) {
      grantedNanos = wanted;
      grantedAtNanos = nowNanos;
    }
  }

  long nanosAt(long nowNanos) {
    return Math.max(0, grantedNanos - (nowNanos - grantedAtNanos) / FADING);
  }
}
