package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Other plugins that have the store as it was at an earlier cut, as the destination of the changes
 * since then. It remembers the events that it writes, to tell them from those of other writers.
 * Durable states are only checked here, and written by {@link AnnouncedStates}.
 */
public final class ChangesDestination implements Destination {
  private static final int MAX_REMEMBERED = 100_000;

  /** Both bounds are inclusive. */
  private record Numbers(long first, long last) {}

  private final PluginDestination plugins;
  private final StoreRecords store;
  private final long cutoverMillis;
  private final Map<String, Numbers> events = new ConcurrentHashMap<>();

  /** Whether this object has made, and remembers, all writes since {@link #forgetWrites}. */
  private volatile boolean knowsAllWrites;

  /**
   * @param cutoverMillis since when the plugins get their snapshots from the store
   */
  public ChangesDestination(PluginDestination plugins, StoreRecords store, long cutoverMillis) {
    this.cutoverMillis = cutoverMillis;
    this.plugins = plugins;
    this.store = store;
  }

  /** Stages a record of an increment. The records of one shard must follow each other. */
  public void stage(BackupRecord record, Staging staging) {
    if (record.hasDeletedSnapshots()) {
      DeletedSnapshots range = record.getDeletedSnapshots();
      boolean hasOldest = range.getFrom() == 0 && range.getKeptCount() > 0;
      staging
          .ids()
          .add(
              StagedId.newBuilder()
                  .setId(range.getPersistenceId())
                  .setOldestSnapshot(hasOldest ? range.getKept(0) : 0)
                  .setIsSnapshotStoreRead(true));
    } else if (record.hasHistory() && record.getHistory().getEventsCount() == 0 && takes(record)) {
      staging
          .ids()
          .add(
              StagedId.newBuilder()
                  .setId(record.getHistory().getPersistenceId())
                  .setHistory(record.getHistory()));
    } else {
      staging.add(record);
    }
  }

  @Override
  public boolean takes(BackupRecord record) {
    return plugins.takes(record);
  }

  @Override
  public long check(Entity entity) {
    return plugins.call(
        entity.id(),
        again -> {
          plugins.requireOwnRows(entity);
          entity
              .state()
              .ifPresent(state -> plugins.states().orElseThrow().check(entity.id(), state));
          return entity.staged().hasHistory() ? checkEvents(entity) : 0;
        });
  }

  /** The journal must end where the changes begin, or with one of them. */
  private long checkEvents(Entity entity) {
    Targets.Journal journal = plugins.journal().orElseThrow();
    History history = entity.history();
    long stored = journal.highest(entity.id());
    long before =
        entity.events(0).findFirst().map(EventRecord::getPrevious).orElse(history.getHighest());
    if (stored < before && before > history.getDeletedTo()) {
      throw new RefusedIdException("the database lacks its events up to number " + before);
    } else if (stored > Math.max(before, history.getDeletedTo())
        && entity.event(stored).filter(event -> journal.has(entity.id(), event)).isEmpty()) {
      throw new RefusedIdException(ofOtherWriter(stored));
    }
    if (stored < history.getHighest()) {
      remember(entity.id(), new Numbers(stored + 1, history.getHighest()));
    }
    return stored;
  }

  private void remember(String id, Numbers numbers) {
    if (events.size() < MAX_REMEMBERED) {
      events.put(id, numbers);
    } else {
      knowsAllWrites = false;
    }
  }

  @Override
  public Appender appender(OrderedTasks tasks, Refusals refusals, Written written) {
    return plugins.appender(tasks, refusals, written);
  }

  /** Snapshots come before deletions, so that an id can recover whenever the copy is killed. */
  @Override
  public void finish(Entity entity, Written written) {
    String id = entity.id();
    plugins.call(
        id,
        again -> {
          plugins
              .snapshots()
              .filter(any -> entity.staged().getIsSnapshotStoreRead())
              .ifPresent(there -> replaceSnapshots(there, entity));
          if (entity.history().getDeletedTo() > 0) {
            plugins.journal().orElseThrow().delete(entity.history());
          }
          return true;
        });
  }

  /** Older snapshots from before the cutover stay, as the store has only had the newest of them. */
  private void replaceSnapshots(Targets.Snapshots there, Entity entity) {
    entity.snapshots().forEachOrdered(snapshot -> there.save(entity.id(), snapshot));
    long newest = store.snapshotFrom(entity.id(), 0).map(Snapshot::getSequenceNr).orElse(-1L);
    there.deleteAfter(entity.id(), newest);
    if (entity.staged().getOldestSnapshot() > 0) {
      there.deleteBefore(entity.id(), entity.staged().getOldestSnapshot(), cutoverMillis);
    }
  }

  /** Refuses the id of an event that is new in the journal, unless the event is the store's. */
  public void requireOwnEvent(String id, long number) {
    Numbers written = events.get(id);
    if (written != null && written.first() <= number && number <= written.last()) {
      return;
    }
    Targets.Journal journal = plugins.journal().orElseThrow();
    // The node that copied before this one may still have written, so the rows decide.
    if (store.events(id, number, number).stream().noneMatch(event -> journal.has(id, event))
        && (knowsAllWrites || number > store.describe(id).getDeletedTo())) {
      throw new RefusedIdException(ofOtherWriter(number));
    }
  }

  /** Returns whether the plugins have a durable state of an id. */
  public boolean hasState(String id) {
    return plugins.states().filter(states -> states.has(id)).isPresent();
  }

  /** Returns whether the journal has a later event of an id than the store. */
  public boolean hasEventsBeyondStore(String id) {
    return plugins
        .journal()
        .filter(journal -> journal.highest(id) > store.describe(id).getNewest())
        .isPresent();
  }

  /** Call it when all new events are checked, and before the next changes are written. */
  public void forgetWrites() {
    events.clear();
    knowsAllWrites = true;
  }

  /** Call it before rows are written in another way. */
  public void expectOtherWrites() {
    knowsAllWrites = false;
  }

  private static String ofOtherWriter(long number) {
    return "another writer has stored its event %d in the database".formatted(number);
  }
}
