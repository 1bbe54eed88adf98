package io.troupe.persistence.store;

import io.troupe.persistence.database.Database;

/** Reads from the database what it has of a persistence id. */
final class StreamTable {
  private final Database database;

  StreamTable(Database database) {
    this.database = database;
  }

  /** Returns a stream as it is stored. Its number is 0 if it never was. */
  EventStream load(String persistenceId) {
    byte[] key = Keys.stream(persistenceId);
    long number = database.number(key, 0);
    if (number == 0) {
      return new EventStream(persistenceId, 0, false, 0, 0);
    }
    long deletedTo = deletedTo(number);
    long highestNr = lastStored(number, Math.max(deletedTo, highestDeletedNr(number)));
    return new EventStream(persistenceId, number, true, highestNr, deletedTo);
  }

  /** Returns up to which sequence number events are deleted; 0 if none is. */
  long deletedTo(long stream) {
    byte[] key = Keys.deleted(stream);
    return database.number(key, 0);
  }

  /**
   * Returns the sequence number of the newest event at the time of the last deletion; 0 if there
   * was none.
   */
  long highestDeletedNr(long stream) {
    byte[] key = Keys.deleted(stream);
    return database.number(key, 1);
  }

  /**
   * Returns the last sequence number of a stream, or {@code after} if there is none behind it.
   *
   * <p>A seek behind the stream passes all deleted events of the next one, which may be megabytes.
   * So single keys are looked up, and a seek only tells a gap in the numbers from their end. The
   * Java engine cannot iterate backwards.
   */
  private long lastStored(long stream, long after) {
    long found = after;
    while (true) {
      long beforeGap = beforeGap(stream, found);
      found = nextStored(stream, beforeGap);
      if (found == beforeGap) {
        return found;
      }
    }
  }

  /**
   * Returns {@code from} or a larger stored number, whose successor is not stored. It doubles its
   * steps, then halves them.
   */
  private long beforeGap(long stream, long from) {
    long found = from;
    long step = 1;
    long none = Long.MAX_VALUE;
    while (found < none - 1) {
      long probe = found + Math.min(step, (none - found) / 2);
      if (database.get(Keys.event(stream, probe)) == null) {
        none = probe;
      } else {
        step = 2 * (probe - found);
        found = probe;
      }
    }
    return found;
  }

  /** Returns the first stored number behind {@code after}, or {@code after} if there is none. */
  private long nextStored(long stream, long after) {
    return database.iterate(cursor -> {
      cursor.seek(Keys.event(stream, after + 1));
      return cursor.hasNext() && Keys.isEventOf(stream, cursor.peek().getKey())
          ? Keys.sequenceNrOf(cursor.peek().getKey())
          : after;
    });
  }
}
