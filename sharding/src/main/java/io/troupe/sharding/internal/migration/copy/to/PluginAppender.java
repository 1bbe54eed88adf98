package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Writes events to another journal, which orders them as they arrive. So events with a common id or
 * tag are written one after the other.
 */
final class PluginAppender implements Destination.Appender {
  private static final int EVENTS_IN_WRITE = 100;
  private static final int BYTES_IN_WRITE = 64 << 10;

  /** A key that differs from an id with the same text. */
  private record Tag(String name) {}

  private final BiConsumer<String, List<EventRecord>> write;
  private final OrderedTasks tasks;

  /** Events of one id that follow each other, and are not yet given to a task. */
  private final List<EventRecord> batch = new ArrayList<>();

  private String batchId = "";
  private long batchBytes;

  PluginAppender(OrderedTasks tasks, BiConsumer<String, List<EventRecord>> write) {
    this.tasks = tasks;
    this.write = write;
  }

  @Override
  public void add(History history, EventRecord event) {
    if (batch.size() == EVENTS_IN_WRITE
        || batchBytes + event.getSerializedSize() > BYTES_IN_WRITE
        || !follows(history.getPersistenceId(), event)) {
      flush();
    }
    batchId = history.getPersistenceId();
    batch.add(event);
    batchBytes += event.getSerializedSize();
  }

  /** Journals expect the numbers in one atomic write to have no gap. */
  private boolean follows(String id, EventRecord event) {
    return !batch.isEmpty()
        && id.equals(batchId)
        && Entity.numberOf(event) == Entity.numberOf(batch.getLast()) + 1;
  }

  @Override
  public void flush() {
    if (batch.isEmpty()) {
      return;
    }
    String id = batchId;
    List<EventRecord> records = List.copyOf(batch);
    Set<Object> keys = new HashSet<>(Set.of(id));
    records.forEach(
        record -> record.getEvent().getTagsList().forEach(tag -> keys.add(new Tag(tag))));
    tasks.add(keys, batchBytes, () -> write.accept(id, records));
    batch.clear();
    batchBytes = 0;
  }
}
