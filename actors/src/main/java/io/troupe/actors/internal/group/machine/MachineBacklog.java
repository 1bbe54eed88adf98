package io.troupe.actors.internal.group.machine;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The work that a replica has given to its state machine and that is not done. The machine's actor
 * calls {@link #done}, the replica everything else.
 */
final class MachineBacklog {
  private record Work(long givenNanos, int frames) {}

  private final AtomicLong done = new AtomicLong();
  private final ArrayDeque<Work> given = new ArrayDeque<>();
  private long frames;
  private long removed;
  private volatile long writePauseNanos;

  void given(long nowNanos, int newFrames) {
    removeDone();
    given.add(new Work(nowNanos, newFrames));
    frames += newFrames;
  }

  /** The machine has done the oldest that it was given, and asks for this pause between writes. */
  void done(long pauseNanos) {
    writePauseNanos = pauseNanos;
    done.incrementAndGet();
  }

  /** Returns how long the machine has had the oldest that is not done, or 0 if all is done. */
  long ageNanos(long nowNanos) {
    removeDone();
    return given.isEmpty() ? 0 : nowNanos - given.getFirst().givenNanos;
  }

  /** Returns how many frames are not applied yet. */
  long frames() {
    removeDone();
    return frames;
  }

  long writePauseNanos() {
    return writePauseNanos;
  }

  boolean isEmpty() {
    removeDone();
    return given.isEmpty();
  }

  private void removeDone() {
    for (long all = done.get(); removed < all; removed++) {
      frames -= given.remove().frames;
    }
  }
}
