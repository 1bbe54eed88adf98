package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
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
  /** A row that is marked as deleted may lie beyond the last event. */
  @Override
  public long highest(String id) {
    return tables.reading(id).bounds(id).last();
  }

  /** The bytes may differ if a copy through the plugin has brought the event. */
  @Override
  public boolean has(String id, EventRecord record) {
    Event ours = record.getEvent();
    List<Event> found = new ArrayList<>();
    tables
        .reading(id)
        .read(
            id,
            ours.getSequenceNr(),
            ours.getSequenceNr(),
            (_, row, isDeleted) -> {
              if (!isDeleted && (!comparesWriters || row.getWriter().equals(record.getWriter()))) {
                found.add(row.getEvent());
              }
            });
    return found.stream()
        .anyMatch(theirs ->
            objects.areSameSerialized(ours.getEvent(), theirs.getEvent())
                || recoverAlike(id, ours, theirs));
  }

  /** {@code EventCopy} may have put an event through an adapter of the journal. */
  private boolean recoverAlike(String id, Event ours, Event theirs) {
    List<Object> one = recovered(id, ours);
    List<Object> other = recovered(id, theirs);
    return one.size() == other.size()
        && IntStream.range(0, one.size())
            .allMatch(at -> objects.areSame(one.get(at), other.get(at)));
  }

  private List<Object> recovered(String id, Event event) {
    PersistentRepr stored = objects.event(id, EventRecord.newBuilder().setEvent(event).build());
    return StoredObjects.orRefuse("event " + event.getSequenceNr(), () -> adapters.apply(stored));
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
    tables
        .writing(id)
        .append(events.stream().map(event -> new EventTable.NewEvent(id, event)).toList());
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
}
