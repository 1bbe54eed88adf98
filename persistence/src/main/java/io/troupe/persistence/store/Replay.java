package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.JournalDamage;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * Reads a range of one stream, and proves that no event is missing. Each event names the one before
 * it. The event behind the range, or the highest sequence number, proves that the last one is
 * there.
 */
final class Replay {
  private final Path path;
  private final EventStream stream;
  private final long first;
  private final long last;
  private final long highestNr;
  private long previousNr;
  private long left;

  /** Fixes the range. All that is queued now must be durable before {@link #run} is called. */
  Replay(Path path, EventStream stream, long from, long to) {
    synchronized (stream) {
      this.path = path;
      this.stream = stream;
      this.highestNr = stream.highestNr();
      this.first = Math.max(from, stream.deletedTo() + 1);
      this.last = Math.min(to, highestNr);
    }
  }

  /** Returns the sequence number before the first that is asked for and not deleted. */
  long beginsAfter() {
    return first - 1;
  }

  /** Passes up to {@code max} events to the consumer, until that returns false. */
  void run(Database database, long max, Predicate<EventRecord> consumer) {
    if (first > last || max <= 0) {
      return;
    }
    left = max;
    database.scan(
        Keys.event(stream.number(), first),
        (key, value) -> Keys.isEventOf(stream.number(), key) && next(key, value, consumer));
    if (left > 0) {
      requireChained(highestNr);
    }
  }

  /** Passes an event to the consumer, and returns whether to go on. */
  private boolean next(byte[] key, byte[] value, Predicate<EventRecord> consumer) {
    EventRecord record = decode(key, value);
    requireChained(record.previousNr());
    if (record.sequenceNr() > last) {
      requireKnown(record.sequenceNr());
      left = 0;
      return false;
    }
    left = consumer.test(record) ? left - 1 : 0;
    previousNr = record.sequenceNr();
    return left > 0;
  }

  private EventRecord decode(byte[] key, byte[] value) {
    try {
      return EventRecord.decode(key, value);
    } catch (JournalException.Damaged e) {
      throw damaged(Keys.sequenceNrOf(key) + " " + e.getMessage());
    }
  }

  /** Refuses an event behind the newest one, which was not found when the stream was loaded. */
  private void requireKnown(long sequenceNr) {
    long newest = stream.highestNr();
    if (sequenceNr > newest) {
      throw damaged(
          sequenceNr + " is stored, but " + newest + " is the highest known sequence number");
    }
  }

  private void requireChained(long predecessor) {
    boolean chained = previousNr == 0 ? predecessor < first : predecessor == previousNr;
    boolean deletedMeanwhile = predecessor <= stream.deletedTo();
    if (!chained && !deletedMeanwhile) {
      throw damaged(
          predecessor
              + " is missing"
              + (previousNr == 0 ? " and all before it" : " or all between " + previousNr));
    }
  }

  private JournalException.Damaged damaged(String what) {
    return JournalDamage.in(path, "event " + stream.persistenceId() + " / " + what);
  }
}
