package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Destination.Writing;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.source.KnownJournal;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;

/**
 * The journal of another plugin. Stored events have been through their adapters already, so the
 * journal's own must not get them: they look at the class of a payload, and {@link Tagged} hides
 * it.
 */
final class OtherJournal implements Targets.Journal {
  private static final String PLACEHOLDER = "deleted";
  private static final int EVENTS_IN_WRITE = 100;
  private static final int BYTES_IN_WRITE = 64 << 10;

  /** A key that differs from an id with the same text. */
  private record Tag(String name) {}

  private final JournalClient journal;
  private final StoredObjects objects;
  private final boolean comparesWriters;
  private final boolean isCassandra;
  private final StandIns standIns;

  OtherJournal(
      ActorSystem system, String pluginId, StoredObjects objects, boolean comparesWriters) {
    this.comparesWriters = comparesWriters;
    this.journal = new JournalClient(system, pluginId, OtherPlugins.TIMEOUT);
    this.objects = objects;
    this.isCassandra = KnownJournal.CASSANDRA.is(system, pluginId);
    this.standIns = new StandIns(journal);
    if (journal.adaptsWrites(Tagged.class)) {
      throw new IllegalArgumentException(
          "an event adapter would change all events a second time: for the copy job, remove the"
              + " binding to a class as general as Object or Serializable from "
              + pluginId
              + ".event-adapter-bindings");
    }
  }

  /**
   * The journal orders events as they arrive. So events with a common id or tag are written one
   * after the other.
   */
  static Destination.Appender appender(Writing writing, Targets.Writer writer) {
    ObjLongConsumer<List<NewEvent>> addTask =
        (batch, bytes) -> {
          String id = batch.getFirst().id();
          List<EventRecord> events = batch.stream().map(NewEvent::record).toList();
          Set<Object> keys = new HashSet<>(Set.of(id));
          events.forEach(it -> it.getEvent().getTagsList().forEach(tag -> keys.add(new Tag(tag))));
          writing.tasks().add(keys, bytes, () -> writer.write(id, events, /* hasFailed= */ false));
        };
    return new BatchAppender(EVENTS_IN_WRITE, BYTES_IN_WRITE, OtherJournal::isNext, addTask);
  }

  /** Journals expect the numbers in one atomic write to have no gap. */
  private static boolean isNext(NewEvent last, NewEvent next) {
    return next.id().equals(last.id())
        && Entity.numberOf(next.record()) == Entity.numberOf(last.record()) + 1;
  }

  /** Returns what a recovery makes of an event. */
  private List<Object> replayOf(String id, EventRecord record) {
    return objects.recovered(id, record, journal::adaptForReading);
  }

  @Override
  public long highest(String id) {
    return Blocking.await(journal.highest(id));
  }

  /** Counts the events for which a recovery gets anything. */
  @Override
  public long countExpected(Entity entity) {
    String id = entity.id();
    return entity.events(0).filter(event -> !replayOf(id, event).isEmpty()).count();
  }

  @Override
  public boolean has(String id, EventRecord record) {
    long number = record.getEvent().getSequenceNr();
    List<Object> wanted = replayOf(id, record);
    List<PersistentRepr> found = new ArrayList<>();
    replay(id, number, number, found::add);
    found.removeIf(event -> comparesWriters && !record.getWriter().equals(event.writerUuid()));
    return objects.areAllSame(wanted, found.stream().map(PersistentRepr::payload).toList());
  }

  @Override
  public void append(String id, List<EventRecord> records) {
    List<PersistentRepr> events = new ArrayList<>();
    for (EventRecord record : records) {
      events.add(withTags(objects.event(id, record), Set.copyOf(record.getEvent().getTagsList())));
    }
    if (isCassandra && !standIns.beginWrite(id)) {
      recoverInCassandra(id, records.getFirst().getPrevious());
    }
    write(events);
    standIns.endWrite(id);
  }

  /** Returns the highest number. */
  private long replay(String id, long from, long to, Consumer<PersistentRepr> each) {
    Optional<ActorRef> sender = isCassandra ? Optional.of(standIns.of(id)) : Optional.empty();
    return Blocking.await(journal.replay(id, from, to, sender, each));
  }

  /**
   * Recovers an id, so that the plugin numbers the tags of its next events.
   *
   * @param previous the number before those events; any that the journal lacks up to it are deleted
   */
  private void recoverInCassandra(String id, long previous) {
    skipInCassandra(id, previous);
    replay(id, previous + 1, Long.MAX_VALUE, _ -> {});
  }

  /** The plugin lists only ids that have had an event 1, and finds no event beyond a gap. */
  private void skipInCassandra(String id, long deletedTo) {
    long stored = deletedTo == 0 ? 0 : highest(id);
    if (stored < deletedTo) {
      if (stored == 0) {
        appendPlaceholder(id, 1);
      }
      Blocking.await(journal.deleteTo(id, deletedTo));
    }
  }

  /** A journal learns a sequence number only from an event, which {@link #finish} then deletes. */
  private void appendPlaceholder(String id, long number) {
    String writer = UUID.randomUUID().toString();
    PersistentRepr event =
        PersistentRepr.apply(PLACEHOLDER, number, id, "", false, ActorRef.noSender(), writer);
    write(List.of(withTags(event, Set.of())));
  }

  private PersistentRepr withTags(PersistentRepr event, Set<String> tags) {
    return tags.isEmpty() && !journal.adaptsWrites(event.payload().getClass())
        ? event
        : event.withPayload(new Tagged(event.payload(), tags));
  }

  private void write(List<PersistentRepr> events) {
    Blocking.await(journal.write(events))
        .ifPresent(why -> {
          throw new RefusedIdException(
              "the journal rejects its event " + events.getFirst().sequenceNr() + ": " + why);
        });
  }

  @Override
  public void delete(History history) {
    String id = history.getPersistenceId();
    if (isCassandra) {
      skipInCassandra(id, history.getDeletedTo());
    }
    if (history.getDeletedTo() == history.getHighest() && highest(id) < history.getHighest()) {
      appendPlaceholder(id, history.getHighest());
    }
    if (history.getDeletedTo() > 0) {
      Targets.requireHighest(history, highest(id));
      Blocking.await(journal.deleteTo(id, history.getDeletedTo()));
    }
  }

  /** Deletes what is deleted here, and counts what a recovery gets. */
  @Override
  public void finish(History history, long replayed) {
    delete(history);
    String id = history.getPersistenceId();
    long[] last = {0};
    long[] count = {0};
    Consumer<PersistentRepr> each =
        event -> {
          count[0] += event.sequenceNr() == last[0] ? 0 : 1; // an adapter may split it
          last[0] = event.sequenceNr();
        };
    Targets.requireHighest(history, replay(id, 1, Long.MAX_VALUE, each));
    if (count[0] != replayed) {
      throw new RefusedIdException(
          "the journal replays " + count[0] + " events instead of " + replayed);
    }
  }

  @Override
  public void close() {
    standIns.close();
  }
}
