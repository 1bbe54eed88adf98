package io.troupe.actors.internal.group.log;

import io.troupe.protocols.Bytes;
import java.util.ArrayDeque;
import java.util.function.Supplier;

/**
 * Keeps the commands of a node's newest durable frames in the heap, from where they are sent and
 * applied. Older commands are read back from the journal, so they die young, and no garbage
 * collection copies them. All logs share the room: one busy log may have all of it. Thread-safe.
 */
final class RecentFrames {
  private record Kept(Bytes commands, Supplier<byte[]> inJournal) {
    long heapBytes() {
      return (long) commands.size() + LogBudget.FRAME_BYTES;
    }
  }

  private final ArrayDeque<Kept> oldestFirst = new ArrayDeque<>();
  private long freeBytes;

  RecentFrames(long maxBytes) {
    this.freeBytes = maxBytes;
  }

  /** Adds the commands of a frame that has become durable. The oldest leave the heap for them. */
  synchronized void add(Bytes commands, Supplier<byte[]> inJournal) {
    Kept newest = new Kept(commands, inJournal);
    oldestFirst.add(newest);
    freeBytes -= newest.heapBytes();
    while (freeBytes < 0) {
      Kept oldest = oldestFirst.remove();
      oldest.commands.moveTo(oldest.inJournal);
      freeBytes += oldest.heapBytes();
    }
  }
}
