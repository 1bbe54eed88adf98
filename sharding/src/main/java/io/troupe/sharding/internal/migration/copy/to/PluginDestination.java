package io.troupe.sharding.internal.migration.copy.to;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Destination.Writing;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.PluginCalls;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.migration.tables.Collation;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;

/** Other plugins of Pekko Persistence as the destination of a copy. */
public final class PluginDestination implements Destination, AutoCloseable {
  private final StoreRecords store;
  private final Collations collations;
  private final boolean isOnlyWriter;
  private final PluginCalls calls = new PluginCalls();
  private final Targets.@Nullable Journal journal;
  private final Targets.@Nullable Snapshots snapshots;
  private final Targets.@Nullable States states;
  private boolean hasDeletedEvents;
  private boolean hasSnapshots;

  /**
   * Starts the plugins whose tables cannot be written.
   *
   * @param isOnlyWriter whether the plugins must have nothing that the store lacks. An event of
   *     another writer is then another event, as two clusters may well write equal bytes
   * @throws IllegalArgumentException if an id is wrong
   */
  public PluginDestination(
      ActorSystem system,
      CopySource plugins,
      Tables tables,
      StoreRecords store,
      boolean isOnlyWriter) {
    if (plugins.journal().or(plugins::snapshotStore).or(plugins::stateStore).isEmpty()) {
      throw new IllegalArgumentException("name a journal, a snapshot store or a state store");
    }
    OtherPlugins.check(
        system, plugins, (id, kind) -> tables.needsOnlySettings(id, kind, Tables.Use.WRITING));
    StoredObjects objects = new StoredObjects(system);
    this.store = store;
    this.isOnlyWriter = isOnlyWriter;
    this.collations = tables.collations();
    this.journal =
        plugins
            .journal()
            .map(id -> journalOf(system, id, tables, objects, isOnlyWriter))
            .orElse(null);
    this.snapshots =
        tables
            .snapshots(Tables.Use.WRITING)
            .<Targets.Snapshots>map(table -> new TableSnapshots(table, objects))
            .or(() ->
                plugins.snapshotStore().map(id -> new OtherSnapshotStore(system, id, objects)))
            .orElse(null);
    this.states =
        tables
            .states(Tables.Use.WRITING)
            .<Targets.States>map(table -> new TableStates(table, objects))
            .or(() -> plugins.stateStore().map(id -> new OtherStateStore(system, id, objects)))
            .orElse(null);
  }

  private static Targets.Journal journalOf(
      ActorSystem system, String id, Tables tables, StoredObjects objects, boolean isOnlyWriter) {
    Optional<TablesOfKind<EventTable>> table = tables.events(Tables.Use.WRITING);
    return table.isEmpty()
        ? new OtherJournal(system, id, objects, isOnlyWriter)
        : new TableJournal(
            table.get(),
            objects,
            isOnlyWriter,
            event -> new JournalClient(system, id, OtherPlugins.TIMEOUT).adaptForReading(event));
  }

  Optional<Targets.Journal> journal() {
    return Optional.ofNullable(journal);
  }

  Optional<Targets.Snapshots> snapshots() {
    return Optional.ofNullable(snapshots);
  }

  Optional<Targets.States> states() {
    return Optional.ofNullable(states);
  }

  @Override
  public boolean takes(BackupRecord record) {
    hasDeletedEvents |= record.getHistory().getDeletedTo() > 0;
    hasSnapshots |= record.hasSnapshot();
    boolean lacksSnapshots = journal != null && snapshots == null;
    if (lacksSnapshots && hasDeletedEvents && hasSnapshots) {
      throw new IllegalArgumentException(
          "events were deleted, so entities need their snapshots: name a snapshot store, too");
    } else if (lacksSnapshots && record.getSnapshot().getSnapshot().getMendedAt() > 0) {
      throw new IllegalArgumentException(
          "entities were repaired, so they need their snapshots: name a snapshot store, too");
    }
    return (record.hasHistory() && journal != null)
        || (record.hasSnapshot() && snapshots != null)
        || (record.hasState() && states != null);
  }

  <T> T call(String id, Function<Boolean, T> work) {
    return calls.run(
        work,
        () -> {
          journal().ifPresent(it -> PluginCalls.probe(id, it::highest));
          snapshots().ifPresent(it -> it.newestNumber(PluginCalls.PROBE));
          states().ifPresent(it -> it.has(PluginCalls.PROBE));
        });
  }

  @Override
  public long check(Entity entity) {
    return call(entity.id(), isRepeated -> checkOnce(entity));
  }

  private long checkOnce(Entity entity) {
    StagedId.Builder staged = entity.staged();
    Optional<StateRecord> state = entity.state();
    boolean isOnlyThere =
        (staged.getHasEventsInDestination() && !staged.hasHistory())
            || (staged.getHasStateInDestination() && state.isEmpty());
    if (isOnlyThere && isOnlyWriter) {
      throw new RefusedIdException("the database has data of it, and the store has none");
    } else if (isOnlyThere && store.describe(entity.id()).getWasErased()) {
      throw new RefusedIdException("it was erased here: remove it from the other plugins, too");
    }
    requireOwnRows(entity);
    boolean asks = staged.hasHistory() || entity.newestSnapshot() >= 0;
    long stored = journal != null && asks ? journal.highest(entity.id()) : 0;
    if (staged.hasHistory()) {
      staged.setReplayedEvents(checkEvents(requireNonNull(journal), entity, stored));
    } else if (stored > 0) {
      throw new RefusedIdException(
          "the destination has events, to which the snapshot may not belong");
    }
    if (snapshots != null) {
      checkSnapshots(snapshots, entity);
    }
    state.ifPresent(it -> requireNonNull(states).check(entity.id(), it));
    return stored;
  }

  /** Refuses an id for which the destination finds the rows of another id. Returns true. */
  boolean requireOwnRows(Entity entity) {
    List<Optional<Collation>> columns = new ArrayList<>();
    if (entity.staged().hasHistory() || entity.newestSnapshot() >= 0) {
      columns.addAll(List.of(collations.eventIds(), collations.snapshotIds()));
    }
    if (entity.staged().getOthersCount() > 0) {
      columns.add(collations.stateIds());
    }
    Set<String> spellings = new TreeSet<>(Set.of(entity.id()));
    columns.stream()
        .flatMap(Optional::stream)
        .forEach(it -> spellings.addAll(it.column().spellingsOf(entity.id())));
    if (spellings.size() > 1) {
      throw new RefusedIdException(LookAlikes.reasonFor(spellings));
    }
    return true;
  }

  /**
   * Checks that the journal has nothing but earlier events of an id, and counts what it must get.
   */
  private static long checkEvents(Targets.Journal journal, Entity entity, long stored) {
    History history = entity.history();
    if (stored > history.getHighest()) {
      Targets.requireHighest(history, stored);
    } else if (stored > history.getDeletedTo()
        && entity.event(stored).filter(event -> journal.has(entity.id(), event)).isEmpty()) {
      throw new RefusedIdException(
          "the destination has other events: its event " + stored + " differs, or is deleted");
    }
    return journal.countExpected(entity);
  }

  /** A snapshot that may be the only record of deleted events is never deleted. */
  private static void checkSnapshots(Targets.Snapshots snapshots, Entity entity) {
    snapshots.check(entity);
    if (entity.history().getDeletedTo() > Math.max(0, entity.newestSnapshot())
        && snapshots.newestNumber(entity.id()) > entity.newestSnapshot()) {
      throw new RefusedIdException(
          "the destination has a snapshot that the store has not, and the events before it are"
              + " deleted: delete that snapshot there if it is obsolete");
    }
  }

  @Override
  public Appender appender(Writing writing) {
    Targets.Writer writer =
        (id, events, hasFailed) ->
            writing.unlessRefused(
                id, () -> call(id, again -> append(id, events, hasFailed || again)));
    return journal instanceof TableJournal tables
        ? tables.appender(writing, writer)
        : OtherJournal.appender(writing, writer);
  }

  /** A write that has failed may be stored all the same. */
  private int append(String id, List<EventRecord> events, boolean isRepeated) {
    Targets.Journal other = requireNonNull(journal);
    if (!isRepeated || other.highest(id) < Entity.numberOf(events.getFirst())) {
      other.append(id, events);
    } else if (!other.has(id, events.getFirst())) {
      throw new RefusedIdException(
          "another writer has stored its event " + Entity.numberOf(events.getFirst()));
    }
    return events.size();
  }

  /** Snapshots come before deletions, so that an id can recover whenever the copy is killed. */
  @Override
  public void finish(Entity entity, Writing writing) {
    call(entity.id(), again -> requireOwnRows(entity)); // this copy may have written such rows
    if (snapshots != null) {
      Predicate<Snapshot> save = it -> snapshots.save(entity.id(), it);
      writing.snapshots().add(call(entity.id(), _ -> entity.snapshots().filter(save).count()));
    }
    if (entity.staged().hasHistory()) {
      if (entity.history().getSkippedTo()
          <= entity.newestSnapshot()) { // the snapshot keeps the number
        entity.staged().getHistoryBuilder().clearSkippedTo();
      }
      call(
          entity.id(),
          again -> {
            requireNonNull(journal).finish(entity.history(), entity.staged().getReplayedEvents());
            return snapshots != null && snapshots.deleteAfter(entity.id(), entity.newestSnapshot());
          });
    }
    saveState(entity, writing);
  }

  void saveState(Entity entity, Writing writing) {
    entity
        .state()
        .filter(
            state -> call(entity.id(), again -> requireNonNull(states).save(entity.id(), state)))
        .ifPresent(saved -> writing.states().increment());
  }

  @Override
  public void close() {
    journal().ifPresent(Targets.Journal::close);
  }
}
