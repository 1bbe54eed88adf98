package io.troupe.actors.internal.group.log;

import java.util.Arrays;

/**
 * The sequence numbers under which the journal has the frames of a log, oldest first. A node has
 * hundreds of thousands of frames, so a frame takes two numbers here, and no object. Not
 * thread-safe.
 */
final class FramePlaces {
  private static final int LEAST_ROOM = 8;

  private long[] lastIndexes = {};
  private long[] sequenceNrs = {};
  private int size;

  /** Adds the newest frame. */
  void add(long lastIndex, long sequenceNr) {
    if (size == lastIndexes.length) {
      keepFrom(0);
    }
    lastIndexes[size] = lastIndex;
    sequenceNrs[size] = sequenceNr;
    size++;
  }

  /** Removes the frames from {@code index} on, at which a frame begins. */
  void removeFrom(long index) {
    size = countUpTo(index - 1);
  }

  /** Removes the frames that end at {@code index} or before. */
  void removeUpTo(long index) {
    keepFrom(countUpTo(index));
  }

  void clear() {
    keepFrom(size);
  }

  /** Returns the sequence number of the oldest frame, or {@code otherwise} if there is none. */
  long oldestOr(long otherwise) {
    return size == 0 ? otherwise : sequenceNrs[0];
  }

  private int countUpTo(long index) {
    int found = Arrays.binarySearch(lastIndexes, 0, size, index);
    return found >= 0 ? found + 1 : -found - 1;
  }

  /** Moves the frames from a position on to new arrays, which have room for a quarter more. */
  private void keepFrom(int position) {
    size -= position;
    int end = position + size + Math.max(LEAST_ROOM, size / 4);
    lastIndexes = Arrays.copyOfRange(lastIndexes, position, end);
    sequenceNrs = Arrays.copyOfRange(sequenceNrs, position, end);
  }
}
