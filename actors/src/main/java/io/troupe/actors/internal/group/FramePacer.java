package io.troupe.actors.internal.group;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Has the leaders of a node make their frames together, in turns. Frames of one turn share their
 * envelopes, their syncs and the waking of threads.
 *
 * <p>The interval between two turns is twice the time for which frames have lately queued on their
 * way to a commit. So it grows with the load, and is zero on a node with time to spare. A lone
 * caller never waits: a turn may begin early if the last one had a single leader, whose frame is
 * committed or which asks again itself. Thread-safe.
 */
public final class FramePacer {
  /** The longest interval between two turns. */
  public static final Duration MAX_INTERVAL = Duration.ofMillis(20);

  /** A shorter wait would save less than its timer costs. */
  private static final long MIN_INTERVAL_NANOS = 1_000_000;

  private static final int QUEUEING_FACTOR = 2;

  /** The number of frames over which their queueing is averaged. */
  private static final int SMOOTHING = 16;

  /** Runs tasks after delays that may be shorter than a tick of Pekko's scheduler. */
  public interface Timer {
    void schedule(Duration delay, Runnable task);
  }

  /** A leader on this node. */
  public interface Proposer {
    /** The turn for which it has waited has begun. Called on any thread, and must not block. */
    void onTurn();
  }

  private final Timer timer;
  private final LongSupplier nanoTime;
  private final long maxIntervalNanos;

  /** At most one for each life of a replica, until the next turn. */
  private final Set<Proposer> waiting = new LinkedHashSet<>();

  private long turnNanos;
  private long queueingNanos;

  /** The leader that has had the last turn for itself. */
  private @Nullable Proposer alone;

  private boolean hasAloneCommitted;

  public FramePacer(Timer timer, LongSupplier nanoTime, Duration maxInterval) {
    this.timer = timer;
    this.nanoTime = nanoTime;
    this.maxIntervalNanos = maxInterval.toNanos();
    this.turnNanos = nanoTime.getAsLong();
  }

  /**
   * Returns whether a leader may make a frame now. If not, it is told of the next turn.
   *
   * @param askedNanos when the first command of the frame was asked for
   */
  public synchronized boolean tryPropose(Proposer leader, long askedNanos) {
    if (askedNanos - turnNanos <= 0) {
      alone = leader.equals(alone) ? alone : null;
      return true;
    }
    if (waiting.isEmpty()) {
      long now = nanoTime.getAsLong();
      long leftNanos = turnNanos + intervalNanos() - now;
      if (leftNanos <= 0 || leader.equals(alone) || (alone != null && hasAloneCommitted)) {
        beginTurn(leader, now);
        return true;
      }
      timer.schedule(Duration.ofNanos(leftNanos), () -> takeWaiting().forEach(Proposer::onTurn));
    }
    waiting.add(leader);
    return false;
  }

  /**
   * Notes that a frame is committed.
   *
   * @param queuedNanos how much longer it took than the quickest frame of its leader
   */
  public synchronized void onCommitted(Proposer leader, long queuedNanos) {
    hasAloneCommitted |= leader.equals(alone);
    // A group that has stalled must not count for more than its share of the frames.
    queueingNanos += (Math.min(queuedNanos, maxIntervalNanos) - queueingNanos) / SMOOTHING;
  }

  private long intervalNanos() {
    long interval = Math.min(QUEUEING_FACTOR * queueingNanos, maxIntervalNanos);
    return interval < MIN_INTERVAL_NANOS ? 0 : interval;
  }

  private synchronized List<Proposer> takeWaiting() {
    List<Proposer> leaders = List.copyOf(waiting);
    waiting.clear();
    beginTurn(leaders.size() == 1 ? leaders.getFirst() : null, nanoTime.getAsLong());
    return leaders;
  }

  private void beginTurn(@Nullable Proposer only, long nowNanos) {
    turnNanos = nowNanos;
    alone = only;
    hasAloneCommitted = false;
  }
}
