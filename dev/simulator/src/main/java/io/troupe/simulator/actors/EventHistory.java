package io.troupe.simulator.actors;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The events of one persistence id as its writers know them. Checks that none that was acknowledged
 * is lost (I32), and that what is read back is what was written (I33).
 */
final class EventHistory {
  /** An event: its sequence number, and the hash of its payload. */
  record Event(long sequenceNr, long id) {
    static Event of(long sequenceNr, Object payload) {
      return new Event(sequenceNr, payload.hashCode());
    }
  }

  private final String name;
  private final BiConsumer<String, String> fail;
  private final LongSupplier moments;

  /** The moment at which each event was made. */
  private final Map<Event, Long> attempted = new HashMap<>();

  /** The moment from which each sequence number was known to be stored. */
  private final TreeMap<Long, Long> storedSince = new TreeMap<>();

  /** The ids of the events that were acknowledged or read back, by sequence number. */
  private final TreeMap<Long, Long> stored = new TreeMap<>();

  private long highestAttempted;
  private long mayBeDeletedTo;
  private long deletedTo;

  /**
   * @param fail takes the invariant that is violated, and the finding
   */
  EventHistory(String name, BiConsumer<String, String> fail, LongSupplier moments) {
    this.moments = moments;
    this.name = name;
    this.fail = fail;
  }

  /** Returns the highest sequence number that is known to be stored. */
  long highest() {
    return stored.isEmpty() ? 0 : stored.lastKey();
  }

  long highestAttempted() {
    return highestAttempted;
  }

  long deletedTo() {
    return deletedTo;
  }

  long mayBeDeletedTo() {
    return mayBeDeletedTo;
  }

  /** Returns a moment before which the event with this number was not stored. */
  long madeAt(long sequenceNr) {
    return attempted.getOrDefault(new Event(sequenceNr, stored.getOrDefault(sequenceNr, 0L)), 0L);
  }

  /** Returns a moment from which an event beyond this number was stored. */
  long passedAt(long sequenceNr) {
    return storedSince.tailMap(sequenceNr, false).values().stream()
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** A restore takes back the events beyond this number. */
  void rewind(long highest) {
    attempted.keySet().removeIf(it -> it.sequenceNr() > highest);
    stored.tailMap(highest, false).clear();
    storedSince.tailMap(highest, false).clear();
    highestAttempted = highest;
  }

  void attempted(Event event) {
    attempted.put(event, moments.getAsLong());
    highestAttempted = Math.max(highestAttempted, event.sequenceNr());
  }

  /** An event was acknowledged, or read back. */
  void stored(Event event) {
    Long before = stored.putIfAbsent(event.sequenceNr(), event.id());
    storedSince.putIfAbsent(event.sequenceNr(), moments.getAsLong());
    if (!attempted.containsKey(event)) {
      fail.accept("I33", name + " has " + event + ", which nobody wrote with that number");
    } else if (before != null && before != event.id()) {
      fail.accept("I32", name + " has " + event + " in the place of event " + before);
    }
  }

  /**
   * A deletion is asked for. It cannot mean events that are written later.
   *
   * @return what to pass to {@link #deleted} when it is acknowledged
   */
  long deleting(long toSequenceNr) {
    mayBeDeletedTo = Math.max(mayBeDeletedTo, Math.min(toSequenceNr, highestAttempted));
    return Math.min(toSequenceNr, highest());
  }

  void deleted(long toSequenceNr) {
    deletedTo = Math.max(deletedTo, toSequenceNr);
  }

  /**
   * An actor has recovered.
   *
   * @param after the sequence number of its snapshot, or 0
   * @param last the sequence number that it goes on from
   * @param atLeast what {@link #highest} was when it began to recover
   */
  void recovered(long after, List<Event> events, long last, long atLeast) {
    long first = last - events.size() + 1;
    for (int i = 0; i < events.size(); i++) {
      if (events.get(i).sequenceNr() != first + i || first <= after) {
        fail.accept(
            "I33", name + " recovers to number " + last + " with " + describe(after, events));
        return;
      }
      stored(events.get(i));
    }
    if (last < atLeast) {
      fail.accept("I32", name + " recovers to number " + last + ", but " + atLeast + " is stored");
    } else if (first - 1 > Math.max(after, mayBeDeletedTo)) {
      fail.accept(
          "I32",
          "%s recovers to number %d with %s, but only those up to %d were to be deleted"
              .formatted(name, last, describe(after, events), mayBeDeletedTo));
    } else if (!events.isEmpty() && first <= deletedTo) {
      fail.accept("I33", name + " recovers event " + first + ", which was deleted");
    }
  }

  private static String describe(long after, List<Event> events) {
    return events.size() + " events after " + (after == 0 ? "no snapshot" : "snapshot " + after);
  }
}
