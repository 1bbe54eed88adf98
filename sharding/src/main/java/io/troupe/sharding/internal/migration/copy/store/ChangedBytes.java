package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Finds the ids whose events have other bytes in the store than in the source's table. A copy
 * replaces no event, so it can only warn of them. Thread-safe.
 */
final class ChangedBytes {
  private final StoreRecords store;
  private long ids;
  private String leastId = "";

  ChangedBytes(StoreRecords store) {
    this.store = store;
  }

  /** Compares the events up to a number that both sides have. Blocks. */
  void compare(Entity entity, long upTo) {
    Deque<EventRecord> page = new ArrayDeque<>();
    if (entity
        .events(0)
        .map(EventRecord::getEvent)
        .takeWhile(theirs -> theirs.getSequenceNr() <= upTo)
        .anyMatch(theirs -> differs(entity.id(), theirs, page))) {
      note(entity.id());
    }
  }

  /**
   * @param page the store's events that an earlier call has read ahead
   */
  private boolean differs(String id, Event theirs, Deque<EventRecord> page) {
    long number = theirs.getSequenceNr();
    while (!page.isEmpty() && Entity.numberOf(page.element()) < number) {
      page.remove();
    }
    if (page.isEmpty()) {
      page.addAll(store.events(id, number, Long.MAX_VALUE));
    }
    Event ours = page.isEmpty() ? theirs : page.element().getEvent();
    return ours.getSequenceNr() == number
        && !(ours.getEvent().equals(theirs.getEvent())
            && ours.getMetadata().equals(theirs.getMetadata()));
  }

  private synchronized void note(String id) {
    if (ids++ == 0 || id.compareTo(leastId) < 0) {
      leastId = id;
    }
  }

  synchronized List<String> warnings() {
    return ids == 0
        ? List.of()
        : List.of(
            ("events have other bytes here than in the source, in %s of the ids, such as %s. An"
                    + " earlier copy has serialized them again, or their rows were changed. No copy"
                    + " replaces an event: to get the stored bytes, copy into an empty store")
                .formatted(ids, JsonLine.shown(leastId)));
  }
}
