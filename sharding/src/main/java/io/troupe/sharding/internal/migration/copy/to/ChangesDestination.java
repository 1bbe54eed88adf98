package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Destination.Writing;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;

/**
 * Other plugins that have the store as it was at an earlier cut, as the destination of the changes
 * since then.
 *
 * @param cutoverMillis since when the plugins get their snapshots from the store
 */
public record ChangesDestination(PluginDestination plugins, StoreRecords store, long cutoverMillis)
    implements Destination {

  /** Stages a record of an increment. The records of one shard must follow each other. */
  public void stage(BackupRecord record, Staging staging) {
    StagedId.Builder staged = StagedId.newBuilder();
    if (record.hasDeletedSnapshots()) {
      DeletedSnapshots range = record.getDeletedSnapshots();
      boolean hasOldest = range.getFrom() == 0 && range.getKeptCount() > 0;
      staged.setId(range.getPersistenceId()).setOldestSnapshot(hasOldest ? range.getKept(0) : 0);
      staging.ids().add(staged.setIsSnapshotStoreRead(true));
    } else if (record.hasHistory() && record.getHistory().getEventsCount() == 0 && takes(record)) {
      staging.ids().add(staged.setId(Scope.idOf(record)).setHistory(record.getHistory()));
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
      throw new RefusedIdException(
          "another writer has stored its event " + stored + " in the database");
    }
    return stored;
  }

  @Override
  public Appender appender(Writing writing) {
    return plugins.appender(writing);
  }

  /** Snapshots come before deletions, so that an id can recover whenever the copy is killed. */
  @Override
  public void finish(Entity entity, Writing writing) {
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
    plugins.saveState(entity, writing);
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
}
