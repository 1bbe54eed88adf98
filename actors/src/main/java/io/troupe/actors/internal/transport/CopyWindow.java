package io.troupe.actors.internal.transport;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the bytes of snapshots, missed logs and bulk calls that this node has on their way to one
 * other node. Beats, votes and callers wait behind those bytes: for the thread that encrypts, in
 * the sockets, and at the narrowest link. So the window follows the round trip, and keeps that wait
 * near {@link #TARGET_DELAY_NANOS}. One message may always be under way. Thread-safe.
 */
public final class CopyWindow {
  static final long TARGET_DELAY_NANOS = Duration.ofMillis(50).toNanos();

  /** A message whose arrival is not confirmed by then gives its room back. */
  static final long LOST_NANOS = Duration.ofSeconds(1).toNanos();

  static final long MIN_BYTES = 64 << 10;

  private final long maxBytes;

  /** Each replica has one turn here at most, and so have the bulk calls. */
  private final Set<Turn> waiting = new LinkedHashSet<>();

  private final Set<Turn> underWay = new LinkedHashSet<>();
  private long underWayBytes;
  private long limitBytes = MIN_BYTES;
  private long shortestTripNanos = LOST_NANOS;
  private volatile long usedNanos;

  CopyWindow(long maxBytes, long nowNanos) {
    this.maxBytes = Math.max(MIN_BYTES, maxBytes);
    this.usedNanos = nowNanos;
  }

  /** Returns when anything was last to be sent. */
  long usedNanos() {
    return usedNanos;
  }

  /** Returns how many bytes may be under way now. */
  synchronized long limitBytes() {
    return limitBytes;
  }

  /**
   * Queues for the room of one message.
   *
   * @param onGranted is called if the turn had to wait, on any thread; must not block
   */
  public synchronized Turn queue(long bytes, Runnable onGranted, long nowNanos) {
    Turn turn = new Turn(bytes, onGranted);
    if (underWayBytes < limitBytes) {
      grant(turn, nowNanos);
    } else {
      waiting.add(turn);
    }
    return turn;
  }

  /** The place of one message, first in the queue and then in the window. */
  public final class Turn {
    private final long bytes;
    private final Runnable onGranted;
    private long sinceNanos;

    private Turn(long bytes, Runnable onGranted) {
      this.bytes = bytes;
      this.onGranted = onGranted;
    }

    /** Returns whether the message may be sent. If so, its round trip begins. */
    public boolean tryUse(long nowNanos) {
      synchronized (CopyWindow.this) {
        usedNanos = nowNanos;
        sinceNanos = nowNanos;
        dropLost(nowNanos);
        return !waiting.contains(this);
      }
    }

    public boolean isUnderWay(long nowNanos) {
      synchronized (CopyWindow.this) {
        return underWay.contains(this) && nowNanos - sinceNanos < LOST_NANOS;
      }
    }

    /** The other node has answered a question that was sent behind the message. */
    public void arrived(long nowNanos) {
      synchronized (CopyWindow.this) {
        if (underWay.contains(this)) {
          adapt(bytes, Math.max(1, nowNanos - sinceNanos));
          end(nowNanos);
        }
      }
    }

    /** Gives the place up. */
    public void end(long nowNanos) {
      synchronized (CopyWindow.this) {
        waiting.remove(this);
        underWayBytes -= underWay.remove(this) ? bytes : 0;
        grantWaiting(nowNanos);
      }
    }
  }

  /**
   * The messages of one round trip together scale the window by the wanted time over the measured
   * time. A window at most doubles, and grows only while half of it is used.
   */
  private void adapt(long bytes, long tripNanos) {
    shortestTripNanos = Math.min(shortestTripNanos, tripNanos);
    double scale = (double) (shortestTripNanos + TARGET_DELAY_NANOS) / tripNanos;
    long change = (long) (bytes * (Math.min(scale, underWayBytes < limitBytes / 2 ? 1 : 2) - 1));
    limitBytes = Math.max(MIN_BYTES, Math.min(maxBytes, limitBytes + change));
  }

  private void dropLost(long nowNanos) {
    while (!underWay.isEmpty() && !first(underWay).isUnderWay(nowNanos)) {
      limitBytes = MIN_BYTES;
      first(underWay).end(nowNanos);
    }
  }

  private void grantWaiting(long nowNanos) {
    while (!waiting.isEmpty() && underWayBytes < limitBytes) {
      Turn next = first(waiting);
      waiting.remove(next);
      grant(next, nowNanos);
      next.onGranted.run();
    }
  }

  private void grant(Turn turn, long nowNanos) {
    turn.sinceNanos = nowNanos;
    underWay.add(turn);
    underWayBytes += turn.bytes;
  }

  private static Turn first(Set<Turn> turns) {
    return turns.iterator().next();
  }
}
