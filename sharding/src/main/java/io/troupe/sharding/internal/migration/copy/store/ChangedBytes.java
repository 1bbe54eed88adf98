package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Compares the events of an id here and in a source. A copy replaces no event, so it can only warn
 * of the ids whose events have other bytes. Thread-safe; methods block.
 */
final class ChangedBytes {
  private final StoreRecords store;
  private long ids;
  private String leastId = "";

  ChangedBytes(StoreRecords store) {
    this.store = store;
  }

  /**
   * Returns whether both sides have the same numbers after one and up to another, and events that
   * fit.
   */
  boolean match(Entity entity, long after, long upTo, BiPredicate<Event, Event> fit) {
    Iterator<EventRecord> theirs =
        entity.events(after).takeWhile(it -> Entity.numberOf(it) <= upTo).iterator();
    for (long read = after; read < upTo; ) {
      List<EventRecord> page = store.events(entity.id(), read + 1, upTo);
      for (EventRecord ours : page) {
        Event other = theirs.hasNext() ? theirs.next().getEvent() : Event.getDefaultInstance();
        if (other.getSequenceNr() != Entity.numberOf(ours) || !fit.test(ours.getEvent(), other)) {
          return false;
        }
      }
      read = page.isEmpty() ? upTo : Entity.numberOf(page.getLast());
    }
    return !theirs.hasNext();
  }

  static boolean haveSameBytes(Event one, Event other) {
    return one.getEvent().equals(other.getEvent()) && one.getMetadata().equals(other.getMetadata());
  }

  synchronized void note(String id) {
    if (ids++ == 0 || id.compareTo(leastId) < 0) {
      leastId = id;
    }
  }

  synchronized List<String> warnings() {
    return ids == 0
        ? List.of()
        : List.of(
            ("events have other bytes here than in the source, in %s of the ids, such as %s. An"
                 + " earlier copy job has serialized them again, or their rows were changed. No"
                 + " copy job replaces an event: to get the stored bytes, copy into an empty store")
                .formatted(ids, JsonLine.shown(leastId)));
  }
}
