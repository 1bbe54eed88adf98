package io.troupe.actors.internal.group.machine;

import io.troupe.protocols.Frame;
import java.util.ArrayList;
import java.util.List;

/**
 * The committed frames for which nobody waits, until they are applied in one batch. They are due at
 * whole multiples of an interval, so that the followers of a node wake their machines' thread once.
 */
final class DeferredFrames {
  /** A larger batch would save nothing, and delay the next read. */
  private static final int MAX_BYTES = 64 << 10;

  private static final int MAX_COMMANDS = 128;

  private final long intervalNanos;
  private final List<Frame> frames = new ArrayList<>();
  private long bytes;
  private long commands;
  private long dueNanos = Long.MAX_VALUE;

  DeferredFrames(long intervalNanos) {
    this.intervalNanos = intervalNanos;
  }

  void add(List<Frame> committed, long nowNanos) {
    for (Frame frame : committed) {
      frames.add(frame);
      bytes += frame.sizeBytes();
      commands += frame.count();
    }
    long next = nowNanos - Math.floorMod(nowNanos, intervalNanos) + intervalNanos;
    boolean isFull = bytes >= MAX_BYTES || commands >= MAX_COMMANDS;
    dueNanos = Math.min(dueNanos, isFull ? nowNanos : next);
  }

  boolean isEmpty() {
    return frames.isEmpty();
  }

  /** Returns when the frames must be applied; {@link Long#MAX_VALUE} if there are none. */
  long dueNanos() {
    return dueNanos;
  }

  List<Frame> takeAll() {
    List<Frame> all = List.copyOf(frames);
    frames.clear();
    bytes = 0;
    commands = 0;
    dueNanos = Long.MAX_VALUE;
    return all;
  }
}
