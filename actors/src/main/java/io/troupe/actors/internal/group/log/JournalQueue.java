package io.troupe.actors.internal.group.log;

import java.util.ArrayDeque;

/**
 * Bounds what the logs of a node have given to the journal and is not durable yet. A journal that
 * is given too much fails a write, and that stops the replica, whichever group was the busy one. So
 * logs wait here, and take turns with one write each. Thread-safe.
 */
final class JournalQueue {
  /** The bytes that an event counts for beyond its frame. */
  static final int EVENT_BYTES = 256;

  /** The logs use this fraction of the journal's bounds: others write to it, too. */
  private static final int FRACTION = 4;

  private final ArrayDeque<Writer> waiting = new ArrayDeque<>();

  /** The last write that is let in may make this negative, so that no write is too large. */
  private long freeBytes;

  /** Makes the queue for a journal that takes so many bytes and events at once. */
  JournalQueue(long journalBytes, int journalEvents) {
    this.freeBytes =
        Math.max(1, Math.min(journalBytes, (long) journalEvents * EVENT_BYTES) / FRACTION);
  }

  /**
   * Returns the writer for a log that is opened.
   *
   * @param onTurn runs when a write that had to wait may begin; on any thread, and must not wait
   */
  Writer join(Runnable onTurn) {
    return new Writer(onTurn);
  }

  /** One log's writes. At most one of them waits. */
  final class Writer {
    private final Runnable onTurn;
    private long takenBytes;
    private long wantedBytes;

    private Writer(Runnable onTurn) {
      this.onTurn = onTurn;
    }

    /** Returns whether a write may begin now. If not, it waits for its turn. */
    boolean begin(long bytes) {
      synchronized (JournalQueue.this) {
        if (freeBytes > 0) {
          take(bytes);
          return true;
        }
        wantedBytes = bytes;
        waiting.add(this);
        return false;
      }
    }

    /** A write is durable. */
    void end(long bytes) {
      synchronized (JournalQueue.this) {
        take(-bytes);
        while (freeBytes > 0 && !waiting.isEmpty()) {
          Writer next = waiting.remove();
          next.take(next.wantedBytes);
          next.onTurn.run();
        }
      }
    }

    /** The log has stopped, and ends none of its writes any more. */
    void leave() {
      synchronized (JournalQueue.this) {
        waiting.remove(this);
        end(takenBytes);
      }
    }

    private void take(long bytes) {
      takenBytes += bytes;
      freeBytes -= bytes;
    }
  }
}
