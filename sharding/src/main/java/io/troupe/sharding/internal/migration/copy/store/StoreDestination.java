package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.actors.spi.Feature;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.EntityStops;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Destination.Writing;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.ErasedIdException;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.machine.backup.RowRecords;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * The running store as the destination of a copy or an import. Events get new offsets, and reach
 * live queries and backups.
 *
 * <p>It deletes or replaces only with evidence that nothing of this store's own is lost: either the
 * source has the last event that the id has here, or all events here came from that source. A
 * {@linkplain StoreRecords#isMirror mirror} has nothing of its own.
 */
public final class StoreDestination implements Destination {
  private final NodeRun run;
  private final StoreRecords store;
  private final StoredObjects objects;
  private final StoreStates states;
  private final RememberedEntities remembered;
  private final long source;
  private final boolean isImport;
  private final ChangedBytes changed;
  private final ErasedEntities erased;
  private final boolean comparesBytes;

  /**
   * @param journal the plugin id of the source's journal; empty for files
   * @param stateStore that of its state store
   * @param comparesBytes whether the source gives the stored bytes of all its events
   */
  public StoreDestination(
      ActorSystem system,
      NodeRun run,
      StoreRecords records,
      String journal,
      String stateStore,
      boolean comparesBytes,
      ErasedEntities erased) {
    this.erased = erased;
    this.run = run;
    EntityStops stops = BackupModule.stopsOf(Adapter.toTyped(system));
    Consumer<List<String>> stop = ids -> Blocking.await(stops.stop(ids));
    this.store =
        records.isMirror()
            ? records
            : new StoreRecords(records.shards(), records.leavesOutErased(), stop, 0);
    this.objects = new StoredObjects(system);
    this.states = new StoreStates(store, objects, stateStore);
    this.remembered = new RememberedEntities(store, objects);
    this.source = IdHashes.of(journal).asReadOnlyByteBuffer().getLong() | 1;
    this.isImport = journal.isEmpty();
    this.changed = new ChangedBytes(store);
    this.comparesBytes = comparesBytes;
  }

  /** Returns sentences that say what the checks have found, and what no copy can change. */
  public List<String> warnings() {
    return Stream.concat(changed.warnings().stream(), erased.warnings().stream()).toList();
  }

  public StoreRecords records() {
    return store;
  }

  @Override
  public boolean takes(BackupRecord record) {
    return !RowRecords.includes(record); // a RowImport takes those
  }

  @Override
  public long check(Entity entity) {
    if (erased.leavesOut(entity)) {
      return 0;
    }
    StagedId.Builder staged = entity.staged();
    boolean asks =
        staged.hasHistory() || staged.getSnapshotsCount() > 0 || staged.getIsJournalRead();
    Done here =
        asks && !staged.getIsNew() ? store.describe(entity.id()) : Done.getDefaultInstance();
    if (entity.history().getSkippedTo() > 0
        && !store.shards().of(entity.id()).supports(Feature.MIGRATION_FENCE)) {
      throw new RefusedIdException(
          Job.reasonOf(Refusal.belowLevel8("its number beyond its last event")));
    } else if (store.isMirror()) {
      remembered.noteBefore(entity);
      return staged.getIsJournalRead() && !isPrefixOf(entity, here)
          ? remove(entity)
          : stored(entity, here);
    } else if (staged.getIsJournalRead()
        && !staged.getIsSnapshotStoreRead()
        && entity.history().getDeletedTo() > here.getNewest()) {
      throw new RefusedIdException("its first events were deleted: name the snapshot store, too");
    }
    if (here.getNewest() > 0 && staged.hasHistory()) {
      checkEvents(entity, here);
      requireKeepsMend(entity, here);
      long after = Math.max(firstStaged(entity) - 1, here.getDeletedTo());
      if (comparesBytes
          && !changed.match(entity, after, here.getNewest(), ChangedBytes::haveSameBytes)) {
        changed.note(entity.id());
      }
    } else if (here.getNewest() > 0) {
      checkWithoutEvents(entity, here);
    }
    if (!staged.getIsSnapshotStoreRead()) {
      entity.snapshots().forEach(snapshot -> requireNoOther(entity.id(), snapshot));
    }
    states.check(entity);
    remembered.noteBefore(entity);
    return stored(entity, here);
  }

  private static long stored(Entity entity, Done here) {
    entity.staged().setStoredSkippedTo(here.getSkippedTo());
    return here.getNewest();
  }

  private static long firstStaged(Entity entity) {
    return Math.max(entity.staged().getReadFrom(), entity.history().getDeletedTo() + 1);
  }

  /** Returns whether new events and deletions make the id's history here that of the source. */
  private boolean isPrefixOf(Entity entity, Done here) {
    return here.getNewest() <= entity.history().getHighest()
        && here.getDeletedTo() <= entity.history().getDeletedTo()
        && (entity.staged().hasHistory() || here.getSkippedTo() == 0)
        && changed.match(entity, firstStaged(entity) - 1, here.getNewest(), this::areSame);
  }

  /** A plugin may give an event another time, and a serializer other bytes, at each reading. */
  private boolean areSame(Event ours, Event theirs) {
    return ours.getManifest().equals(theirs.getManifest())
        && Set.copyOf(ours.getTagsList()).equals(Set.copyOf(theirs.getTagsList()))
        && (comparesBytes
            ? ChangedBytes.haveSameBytes(ours, theirs)
                && ours.getTimestamp() == theirs.getTimestamp()
            : objects.areSameSerialized(ours.getEvent(), theirs.getEvent())
                && objects.areSameSerialized(ours.getMetadata(), theirs.getMetadata()));
  }

  /**
   * Removes a history. If only a part of the new one is staged, the id is left to the next round.
   */
  private long remove(Entity entity) {
    Erase.Builder erase = Erase.newBuilder().setPersistenceId(entity.id()).setIsOfCopy(true);
    store.change(entity.id(), Command.newBuilder().setErase(erase));
    if (entity.staged().hasHistory() && firstStaged(entity) > entity.history().getDeletedTo() + 1) {
      throw new ErasedIdException();
    }
    return 0;
  }

  /** That a source is silent about an id is no evidence that the id should go. */
  private void checkWithoutEvents(Entity entity, Done here) {
    if (entity.newestSnapshot() >= 0) {
      throw new RefusedIdException(
          "the destination has events, to which the snapshot may not belong");
    } else if (entity.staged().getIsJournalRead() && here.getCopiedFrom() == source) {
      throw new RefusedIdException(
          "it was copied earlier, and the source has nothing of it any more: remove it"
              + " here with `troupe erase TYPE ID`");
    }
    entity.staged().setIsSnapshotStoreRead(false); // so that it keeps its snapshots
  }

  private void checkEvents(Entity entity, Done here) {
    History history = entity.history();
    long stored = here.getNewest();
    long common = Math.min(stored, history.getHighest());
    if (stored > history.getHighest() && entity.staged().getIsJournalRead()) {
      throw new RefusedIdException(
          "the store has more events than the source: they end with number " + stored);
    } else if (common > history.getDeletedTo()
        || common > Math.max(KeptEvents.goneTo(history), here.getDeletedTo())) {
      requireSame(entity, common);
    } else if (here.getCopiedFrom() != source
        && (stored < history.getDeletedTo()
            || !store.events(entity.id(), 1, history.getDeletedTo()).isEmpty())) {
      throw new RefusedIdException(
          "the store has events that cannot be compared, as the source has deleted them");
    }
    if (entity.staged().getIsSnapshotStoreRead() && here.getDeletedTo() > history.getDeletedTo()) {
      throw new RefusedIdException(
          "the store has deleted its events up to number %d, and the source has not"
              .formatted(here.getDeletedTo()));
    }
    if (stored < history.getHighest()) {
      requireNothingWaiting(entity.id());
    }
  }

  /** A snapshot of later events has the newer state, but must take back what our mends did. */
  private void requireKeepsMend(Entity entity, Done here) {
    boolean replaces = entity.staged().getIsSnapshotStoreRead();
    long number = entity.newestSnapshot();
    if (number < 0 && !replaces) {
      return;
    }
    Snapshot none = Snapshot.getDefaultInstance();
    Snapshot ours = store.snapshotFrom(entity.id(), 0).orElse(none);
    Snapshot theirs = entity.snapshots().reduce(none, (older, newer) -> newer);
    if (number > here.getNewest()) {
      if (!hasMendsOf(ours, theirs)) {
        throw new RefusedIdException(
            "it was repaired here, and the source's later snapshot does not list that repair: leave"
                + " it out, bring only its events, or undo the repair");
      }
    } else if ((replaces ? !ours.equals(theirs) : number > ours.getSequenceNr())
        && (!hasMendsOf(ours, theirs) || store.hasMendedSnapshots(entity.id()))
        && !(ours.hasState() && theirs.hasState() && areSame(entity, ours, theirs))) {
      throw new RefusedIdException(
          "it was repaired here, and the source's snapshots would undo that: leave it out, or undo"
              + " the repair");
    }
  }

  /** Of a mend that is not listed, only the place can be compared. */
  private static boolean hasMendsOf(Snapshot ours, Snapshot theirs) {
    return ours.getMendedAt() <= theirs.getMendedAt()
        && (theirs.getMendsCount() == 0
            || ours.getMendsList().stream()
                .filter(ListedMend::hasTo)
                .allMatch(mend ->
                    theirs.getMendsList().stream()
                        .anyMatch(it -> it.getTo() <= mend.getTo() && it.getAt() >= mend.getAt())));
  }

  private void requireSame(Entity entity, long number) {
    Optional<Event> theirs = entity.event(number).map(EventRecord::getEvent);
    if (theirs.isEmpty()) {
      throw new RefusedIdException(
          "the destination has other events: they end with number " + number);
    }
    Predicate<Event> isSame =
        entity.staged().getIsJournalRead() // other journals set timestamps of their own
            ? ours ->
                ours.getManifest().equals(theirs.get().getManifest())
                    && objects.areSameSerialized(ours.getEvent(), theirs.get().getEvent())
            : theirs.get()::equals;
    if (store.events(entity.id(), number, number).stream()
        .map(EventRecord::getEvent)
        .noneMatch(isSame)) {
      throw new RefusedIdException(
          "the destination has other events: its event " + number + " differs, or is deleted");
    }
  }

  private void requireNothingWaiting(String id) {
    new StoreRows(run, store)
        .read(
            id,
            page -> {
              if (page.stream().anyMatch(delivery -> delivery.getHeld() == 0)) {
                throw new RefusedIdException(
                    "the store has some of its events, and outbox messages or timers that the later"
                        + " events may have ended");
              }
            });
  }

  private void requireNoOther(String id, Snapshot snapshot) {
    if (store
        .snapshotFrom(id, snapshot.getSequenceNr())
        .filter(ours -> ours.getSequenceNr() == snapshot.getSequenceNr())
        .filter(ours -> !ours.getState().equals(snapshot.getState()))
        .isPresent()) {
      throw new RefusedIdException(
          "the store has another snapshot with number " + snapshot.getSequenceNr());
    }
  }

  @Override
  public Appender appender(Writing writing) {
    return new StoreAppender(store, run, source, isImport, writing);
  }

  /** Snapshots come before deletions, so that an id can recover whenever the copy is killed. */
  @Override
  public void finish(Entity entity, Writing writing) {
    String id = entity.id();
    History history = entity.history();
    StagedId.Builder staged = entity.staged();
    CopiedEvents.Builder end = StoreAppender.begin(id, history.getHighest(), history);
    if (staged.hasHistory()
        && staged.getStored() <= history.getHighest()
        && staged.getStoredSkippedTo() != history.getSkippedTo()) {
      end.setSkippedTo(history.getSkippedTo());
    }
    if (end.hasSkippedTo()
        || (end.getFollowsDeleted() && staged.getStored() < history.getHighest())) {
      StoreAppender.write(store, source, end.build());
    }
    remembered.write(entity);
    if (staged.getIsSnapshotStoreRead()) {
      replaceSnapshots(entity, writing);
    } else {
      entity
          .snapshots()
          .filter(snapshot -> store.snapshotFrom(id, snapshot.getSequenceNr()).isEmpty())
          .forEachOrdered(snapshot -> save(id, snapshot, writing));
    }
    // The events that a file has for projections were written as all others.
    boolean hasKept = history.hasKeptAfter() && staged.getStored() <= history.getHighest();
    if (hasKept
        || ((staged.getIsSnapshotStoreRead() || store.isMirror())
            && staged.getStored() > 0
            && history.getDeletedTo() > 0)) {
      deleteEvents(id, history.getDeletedTo());
    }
    writing.states().add(states.write(entity) ? 1 : 0);
  }

  private void deleteEvents(String id, long to) {
    if (store.describe(id).getDeletedTo() < to) {
      boolean keeps =
          !store.isMirror() && store.shards().of(id).supports(Feature.RETENTION_FOR_PROJECTIONS);
      DeleteEvents.Builder delete =
          DeleteEvents.newBuilder().setPersistenceId(id).setTo(to).setKeepsForProjections(keeps);
      store.change(id, Command.newBuilder().setDeleteEvents(delete));
    }
  }

  /** Leaves the id with the source's newest snapshot alone. */
  private void replaceSnapshots(Entity entity, Writing writing) {
    String id = entity.id();
    Optional<Snapshot> theirs = entity.snapshots().findFirst();
    if (theirs.isEmpty()
        && (store.isMirror() ? entity.staged().getIsNew() : entity.staged().getStored() == 0)) {
      return;
    }
    Optional<Snapshot> ours = store.snapshotFrom(id, 0);
    if (ours.isPresent() && theirs.isPresent() && areSame(entity, ours.get(), theirs.get())) {
      return;
    }
    theirs.ifPresent(snapshot -> save(id, snapshot, writing));
    long kept = entity.newestSnapshot();
    if (ours.isPresent() && kept > 0) {
      deleteSnapshots(id, 0, kept - 1);
    }
    if (ours.isPresent() && ours.get().getSequenceNr() > kept) {
      deleteSnapshots(id, kept + 1, Long.MAX_VALUE);
    }
  }

  private boolean areSame(Entity entity, Snapshot one, Snapshot other) {
    return one.getSequenceNr() == other.getSequenceNr()
        && (entity.staged().getIsSnapshotExact()
            ? one.getState().equals(other.getState())
                && one.getMetadata().equals(other.getMetadata())
            : objects.areSameSerialized(one.getState(), other.getState()));
  }

  private void save(String id, Snapshot snapshot, Writing writing) {
    store.change(
        id,
        Command.newBuilder()
            .setSaveSnapshot(SaveSnapshot.newBuilder().setPersistenceId(id).setSnapshot(snapshot)));
    writing.snapshots().increment();
  }

  private void deleteSnapshots(String id, long first, long last) {
    DeleteSnapshots.Builder delete =
        DeleteSnapshots.newBuilder()
            .setPersistenceId(id)
            .setCriteria(StoreRecords.between(first, last));
    store.change(id, Command.newBuilder().setDeleteSnapshots(delete));
  }
}
