package io.troupe.actors.internal.group.log;

import java.util.Arrays;

/**
 * The sequence numbers under which the journal has the frames of a log, oldest first. A node has
 * hundreds of thousands of frames, so a frame takes two numbers here, and no object. In a long log,
 * the oldest frames share a place, and are deleted together. Not thread-safe.
 */
final class FramePlaces {
  private static final int LEAST_ROOM = 8;
  static final int FRAMES_PER_SHARED_PLACE = 512;

  /** So many of the newest frames that a snapshot covers keep their own places. */
  static final int OWN_PLACES = 4096;

  /** For each place, the end of its last frame and the sequence number of its first. */
  private long[] lastIndexes = {};

  private long[] sequenceNrs = {};
  private int size;

  /** The number of the first places that are shared. */
  private int shared;

  /** The end of the last place that was removed from the beginning. */
  private long removedTo;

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

  /**
   * Removes the places that end at {@code index} or before.
   *
   * @return an index up to which no frame is left
   */
  long removeUpTo(long index) {
    int count = countUpTo(index);
    if (count > 0) {
      removedTo = lastIndexes[count - 1];
      keepFrom(count);
    }
    return shared > 0 ? removedTo : index;
  }

  /** Lets old frames share places. None up to {@code snapshotIndex} is ever truncated. */
  void shareUpTo(long snapshotIndex) {
    int from = shared;
    int last = countUpTo(snapshotIndex) - OWN_PLACES - FRAMES_PER_SHARED_PLACE;
    for (; from <= last; from += FRAMES_PER_SHARED_PLACE) {
      sequenceNrs[shared] = sequenceNrs[from];
      lastIndexes[shared++] = lastIndexes[from + FRAMES_PER_SHARED_PLACE - 1];
    }
    if (from > shared) {
      System.arraycopy(lastIndexes, from, lastIndexes, shared, size - from);
      System.arraycopy(sequenceNrs, from, sequenceNrs, shared, size - from);
      size -= from - shared;
    }
  }

  void clear() {
    keepFrom(size);
  }

  int size() {
    return size;
  }

  /** Returns the sequence number of the oldest frame, or {@code otherwise} if there is none. */
  long oldestOr(long otherwise) {
    return size == 0 ? otherwise : sequenceNrs[0];
  }

  private int countUpTo(long index) {
    int found = Arrays.binarySearch(lastIndexes, 0, size, index);
    return found >= 0 ? found + 1 : -found - 1;
  }

  /** Moves the places from a position on to new arrays, which have room for a quarter more. */
  private void keepFrom(int position) {
    size -= position;
    shared = Math.max(0, shared - position);
    int end = position + size + Math.max(LEAST_ROOM, size / 4);
    lastIndexes = Arrays.copyOfRange(lastIndexes, position, end);
    sequenceNrs = Arrays.copyOfRange(sequenceNrs, position, end);
  }
}
