package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.ObjLongConsumer;

/** Gathers the events for another journal into batches. */
final class BatchAppender implements Destination.Appender {
  private final int maxEvents;
  private final int maxBytes;
  private final BiPredicate<NewEvent, NewEvent> mayFollow;
  private final ObjLongConsumer<List<NewEvent>> addTask;
  private final List<NewEvent> batch = new ArrayList<>();
  private long batchBytes;

  /**
   * @param mayFollow whether the second event may stand behind the first in a batch
   * @param addTask takes a batch and its bytes
   */
  BatchAppender(
      int maxEvents,
      int maxBytes,
      BiPredicate<NewEvent, NewEvent> mayFollow,
      ObjLongConsumer<List<NewEvent>> addTask) {
    this.maxEvents = maxEvents;
    this.maxBytes = maxBytes;
    this.mayFollow = mayFollow;
    this.addTask = addTask;
  }

  @Override
  public void add(History history, EventRecord event) {
    NewEvent next = new NewEvent(history.getPersistenceId(), event);
    if (batch.size() == maxEvents
        || batchBytes + event.getSerializedSize() > maxBytes
        || (!batch.isEmpty() && !mayFollow.test(batch.getLast(), next))) {
      flush();
    }
    batch.add(next);
    batchBytes += event.getSerializedSize();
  }

  @Override
  public void flush() {
    if (!batch.isEmpty()) {
      addTask.accept(List.copyOf(batch), batchBytes);
      batch.clear();
      batchBytes = 0;
    }
  }
}
