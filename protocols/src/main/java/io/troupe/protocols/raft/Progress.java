package io.troupe.protocols.raft;

import io.troupe.protocols.LogPosition;
import java.util.ArrayDeque;

/**
 * Says how the leader feeds one follower at the moment: {@code nextIndex} (Figure 2), with what
 * belongs to it.
 */
sealed interface Progress {
  /**
   * The leader does not know yet where the logs agree, and sends one message at a time.
   *
   * @param nextIndex the index to try next
   * @param waiting whether a probe is out and neither answered nor given up
   */
  record Probing(long nextIndex, boolean waiting) implements Progress {}

  /** The follower takes frames. Many messages are under way, within the windows. */
  final class Replicating implements Progress {
    private final ArrayDeque<Inflight> inflight = new ArrayDeque<>();
    private long nextIndex;
    private long inflightBytes;

    Replicating(long nextIndex) {
      this.nextIndex = nextIndex;
    }

    /** Returns {@code nextIndex}, the index of the next entry to send. */
    long nextIndex() {
      return nextIndex;
    }

    int inflightFrames() {
      return inflight.size();
    }

    long inflightBytes() {
      return inflightBytes;
    }

    /** Returns when the oldest unacknowledged frame was sent; {@link Long#MAX_VALUE} for none. */
    long oldestSentNanos() {
      return inflight.isEmpty() ? Long.MAX_VALUE : inflight.element().sentNanos;
    }

    void sent(long lastIndex, long bytes, long nowNanos) {
      inflight.add(new Inflight(lastIndex, bytes, nowNanos));
      inflightBytes += bytes;
      nextIndex = lastIndex + 1;
    }

    void acknowledged(long match) {
      while (!inflight.isEmpty() && inflight.element().lastIndex <= match) {
        inflightBytes -= inflight.remove().bytes;
      }
      nextIndex = Math.max(nextIndex, match + 1);
    }

    private record Inflight(long lastIndex, long bytes, long sentNanos) {}
  }

  /**
   * The follower lacks entries that were compacted. No state is read and no log is kept for it,
   * until it accepts a heartbeat and so says that its turn has come.
   */
  record AwaitingTurn() implements Progress {}

  /**
   * The follower lacks entries that were compacted, and gets the snapshot.
   *
   * @param position which snapshot
   * @param members the members as of {@code position}
   * @param offset how many leading bytes the follower holds, as far as is known
   * @param grownNanos when it was learnt that it holds so many
   * @param sentNanos when it was last sent what follows
   */
  record Snapshotting(
      LogPosition position, Members members, long offset, long grownNanos, long sentNanos)
      implements Progress {
    Snapshotting sent(long nowNanos) {
      return new Snapshotting(position, members, offset, grownNanos, nowNanos);
    }

    Snapshotting grown(long newOffset, long nowNanos) {
      return new Snapshotting(position, members, newOffset, nowNanos, nowNanos);
    }

    /** Whether what follows was sent more than once, as if no answer had come. */
    boolean isRepeated() {
      return sentNanos != grownNanos;
    }
  }
}
