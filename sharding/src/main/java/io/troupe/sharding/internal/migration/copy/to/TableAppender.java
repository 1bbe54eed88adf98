package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/**
 * Writes the events of many ids to a table in one transaction. Events with a common tag must be
 * written one after the other, so with a commit for each the copy would fall behind a busy store.
 */
final class TableAppender implements Destination.Appender {
  private static final int EVENTS_IN_WRITE = 500;
  private static final int BYTES_IN_WRITE = 1 << 20;

  private final TablesOfKind<EventTable> tables;
  private final OrderedTasks tasks;
  private final Refusals refusals;
  private final LongAdder written;
  private final BiConsumer<String, List<EventRecord>> writeAlone;
  private final List<NewEvent> batch = new ArrayList<>();
  private long batchBytes;

  /**
   * @param writeAlone repeats the write of one id, and refuses the id if that fails only for it
   */
  TableAppender(
      TablesOfKind<EventTable> tables,
      OrderedTasks tasks,
      Refusals refusals,
      LongAdder written,
      BiConsumer<String, List<EventRecord>> writeAlone) {
    this.tables = tables;
    this.tasks = tasks;
    this.refusals = refusals;
    this.written = written;
    this.writeAlone = writeAlone;
  }

  @Override
  public void add(History history, EventRecord event) {
    if (batch.size() == EVENTS_IN_WRITE
        || batchBytes + event.getSerializedSize() > BYTES_IN_WRITE) {
      flush();
    }
    batch.add(new NewEvent(history.getPersistenceId(), event));
    batchBytes += event.getSerializedSize();
  }

  @Override
  public void flush() {
    if (!batch.isEmpty()) {
      List<NewEvent> events = List.copyOf(batch);
      tasks.add(List.of(tables), batchBytes, () -> write(events));
      batch.clear();
      batchBytes = 0;
    }
  }

  private void write(List<NewEvent> all) {
    Map<String, EventTable> ofIds = new HashMap<>();
    Map<EventTable, List<NewEvent>> byTable = new HashMap<>();
    for (NewEvent event : all) {
      refusals.unlessRefused(
          event.id(),
          () ->
              byTable
                  .computeIfAbsent(
                      ofIds.computeIfAbsent(event.id(), tables::writing), _ -> new ArrayList<>())
                  .add(event));
    }
    byTable.forEach((table, events) -> {
      try {
        table.append(events);
        written.add(events.size());
      } catch (IllegalStateException mayBeOfOneId) {
        events.forEach(event -> writeAlone.accept(event.id(), List.of(event.record())));
      }
    });
  }
}
