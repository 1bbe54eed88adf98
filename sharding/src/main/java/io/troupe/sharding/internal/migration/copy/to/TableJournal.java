package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Destination.Writing;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * The tables of journals, which get the stored bytes.
 *
 * @param adapters gives what a recovery from that journal makes of an event
 */
record TableJournal(
    TablesOfKind<EventTable> tables,
    StoredObjects objects,
    boolean comparesWriters,
    Function<PersistentRepr, List<Object>> adapters)
    implements Targets.Journal {
  private static final int EVENTS_IN_WRITE = 500;
  private static final int BYTES_IN_WRITE = 1 << 20;

  /** A row that is marked as deleted may lie beyond the last event. */
  @Override
  public long highest(String id) {
    return tables.reading(id).bounds(id).last();
  }

  /** The bytes may differ if a copy through the plugin has brought the event. */
  @Override
  public boolean has(String id, EventRecord record) {
    long number = Entity.numberOf(record);
    List<EventRecord> found = new ArrayList<>();
    EventTable.RowListener add =
        (_, row, isDeleted) -> {
          if (!isDeleted && (!comparesWriters || row.getWriter().equals(record.getWriter()))) {
            found.add(row);
          }
        };
    tables.reading(id).read(id, number, number, add);
    return found.stream()
        .anyMatch(theirs ->
            objects.areSameSerialized(record.getEvent().getEvent(), theirs.getEvent().getEvent())
                || recoverAlike(id, record, theirs));
  }

  /** {@code EventCopy} may have put an event through an adapter of the journal. */
  private boolean recoverAlike(String id, EventRecord ours, EventRecord theirs) {
    return objects.areAllSame(
        objects.recovered(id, ours, adapters), objects.recovered(id, theirs, adapters));
  }

  @Override
  public long countExpected(Entity entity) {
    long highest = tables.reading(entity.id()).bounds(entity.id()).highest();
    if (highest > Math.max(entity.history().getHighest(), entity.history().getSkippedTo())) {
      Targets.requireHighest(entity.history(), highest);
    }
    return entity.events(0).count();
  }

  @Override
  public void append(String id, List<EventRecord> events) {
    tables.writing(id).append(events.stream().map(event -> new NewEvent(id, event)).toList());
  }

  @Override
  public void delete(History history) {
    String id = history.getPersistenceId();
    Targets.requireHighest(history, Math.max(highest(id), history.getDeletedTo()));
    if (history.getDeletedTo() > 0) {
      tables.writing(id).deleteTo(id, history.getDeletedTo());
    }
  }

  @Override
  public void finish(History history, long expected) {
    String id = history.getPersistenceId();
    delete(history);
    if (history.getSkippedTo() > 0) {
      tables.writing(id).useUpTo(id, history.getSkippedTo());
    }
    long count = tables.reading(id).count(id);
    if (count != expected) {
      throw new RefusedIdException("the journal has " + count + " events instead of " + expected);
    }
  }

  /**
   * Writes the events of many ids to a table in one transaction. Events with a common tag must be
   * written one after the other, so with a commit for each the copy would fall behind a busy store.
   */
  Destination.Appender appender(Writing writing, Targets.Writer alone) {
    return new BatchAppender(
        EVENTS_IN_WRITE,
        BYTES_IN_WRITE,
        (_, _) -> true,
        (batch, bytes) ->
            writing.tasks().add(List.of(tables), bytes, () -> write(batch, writing, alone)));
  }

  private void write(List<NewEvent> batch, Writing writing, Targets.Writer alone) {
    Map<String, EventTable> ofIds = new HashMap<>();
    Map<EventTable, List<NewEvent>> byTable = new HashMap<>();
    for (NewEvent event : batch) {
      Runnable assign =
          () -> {
            EventTable table = ofIds.computeIfAbsent(event.id(), tables::writing);
            byTable.computeIfAbsent(table, _ -> new ArrayList<>()).add(event);
          };
      writing.refusals().unlessRefused(event.id(), assign);
    }
    byTable.forEach((table, events) -> {
      try {
        table.append(events);
        writing.events().add(events.size());
      } catch (IllegalStateException mayBeOfOneId) {
        events.forEach(it -> alone.write(it.id(), List.of(it.record()), /* hasFailed= */ true));
      }
    });
  }
}
