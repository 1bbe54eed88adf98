package io.troupe.actors.internal.transport;

import io.troupe.protocols.support.SupportTiming;
import java.time.Duration;

/**
 * Decides which beats one peer gets. In a large cluster most pairs of nodes have nothing to do with
 * each other, and these leave out every other beat. Silence is noticed after one lease all the
 * same. Belongs to the {@link BeatActor}.
 */
final class BeatPace {
  /** A node with at most so many peers leaves out no beat. */
  static final int FEW_PEERS = 16;

  /** A leader and its followers talk at least once a minute, and so get all beats. */
  private static final long UNUSED_NANOS = Duration.ofSeconds(70).toNanos();

  /** A shorter lease has no beat to spare. */
  private static final int BEATS_IN_LEASE = 6;

  private final long beatNanos;
  private final boolean hasSpareBeats;
  private long usedNanos;
  private long sentNanos;
  private volatile boolean maySpare;

  BeatPace(SupportTiming timing, long nowNanos) {
    this.beatNanos = timing.beat().toNanos();
    this.hasSpareBeats = timing.leaseMillis() / timing.beatMillis() >= BEATS_IN_LEASE;
    this.usedNanos = nowNanos - UNUSED_NANOS;
    this.sentNanos = usedNanos;
  }

  /**
   * Returns whether to send this beat. A beat that comes late, as on a busy node, is always sent.
   *
   * @param wasUsed whether the peer was sent anything else since the last call
   */
  boolean takeBeat(int peers, boolean wasUsed, long nowNanos) {
    if (wasUsed) {
      usedNanos = nowNanos;
    }
    maySpare = hasSpareBeats && peers > FEW_PEERS;
    boolean isSpare =
        maySpare
            && nowNanos - usedNanos >= UNUSED_NANOS
            && nowNanos - sentNanos < beatNanos + beatNanos / 2;
    if (!isSpare) {
      sentNanos = nowNanos;
    }
    return !isSpare;
  }

  /** Returns the longest time between the peer's beats, if it sees the same cluster. Any thread. */
  long usualGapNanos() {
    return maySpare ? 2 * beatNanos : beatNanos;
  }
}
