package io.troupe.sharding.internal.data.copy.to;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.data.copy.core.Destination;
import io.troupe.sharding.internal.data.copy.core.Entity;
import io.troupe.sharding.internal.data.copy.core.OrderedTasks;
import io.troupe.sharding.internal.data.copy.core.PluginCalls;
import io.troupe.sharding.internal.data.copy.core.Refusals;
import io.troupe.sharding.internal.data.copy.core.RefusedIdException;
import io.troupe.sharding.internal.data.copy.core.StoredObjects;
import io.troupe.sharding.internal.data.copy.store.StoreRecords;
import io.troupe.sharding.internal.data.source.OtherPlugins;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;

/** Other plugins of Pekko Persistence as the destination of a copy. */
public final class PluginDestination implements Destination, AutoCloseable {
  private final StoreRecords store;
  private final PluginCalls calls = new PluginCalls();
  private final @Nullable OtherJournal journal;
  private final @Nullable OtherSnapshotStore snapshots;
  private final @Nullable OtherStateStore states;
  private boolean hasDeletedEvents;
  private boolean hasSnapshots;

  /**
   * Starts the plugins.
   *
   * @throws IllegalArgumentException if an id is wrong
   */
  public PluginDestination(ActorSystem system, CopySource plugins, StoreRecords store) {
    if (plugins.journal().or(plugins::snapshotStore).or(plugins::stateStore).isEmpty()) {
      throw new IllegalArgumentException("name a journal, a snapshot store or a state store");
    }
    OtherPlugins.check(system, plugins);
    StoredObjects objects = new StoredObjects(system);
    this.store = store;
    this.journal = plugins.journal().map(id -> new OtherJournal(system, id, objects)).orElse(null);
    this.snapshots =
        plugins.snapshotStore().map(id -> new OtherSnapshotStore(system, id, objects)).orElse(null);
    this.states =
        plugins.stateStore().map(id -> new OtherStateStore(system, id, objects)).orElse(null);
  }

  @Override
  public boolean takes(BackupRecord record) {
    hasDeletedEvents |= record.getHistory().getDeletedTo() > 0;
    hasSnapshots |= record.hasSnapshot();
    if (hasDeletedEvents && hasSnapshots && journal != null && snapshots == null) {
      throw new IllegalArgumentException(
          "events were deleted, so entities need their snapshots: name a snapshot store, too");
    }
    return (record.hasHistory() && journal != null)
        || (record.hasSnapshot() && snapshots != null)
        || (record.hasState() && states != null);
  }

  private <T> T call(String id, Function<Boolean, T> work) {
    return calls.run(
        work,
        () -> {
          Optional.ofNullable(journal).ifPresent(it -> PluginCalls.probe(id, it::highest));
          Optional.ofNullable(snapshots).ifPresent(it -> it.newest(PluginCalls.PROBE));
          Optional.ofNullable(states).ifPresent(it -> it.has(PluginCalls.PROBE));
        });
  }

  @Override
  public long check(Entity entity) {
    return call(entity.id(), isRepeated -> checkOnce(entity));
  }

  private long checkOnce(Entity entity) {
    StagedId.Builder staged = entity.staged();
    Optional<StateRecord> state = entity.state();
    if (((staged.getHasEventsInDestination() && !staged.hasHistory())
            || (staged.getHasStateInDestination() && state.isEmpty()))
        && store.describe(entity.id()).getWasErased()) {
      throw new RefusedIdException("it was erased here: remove it from the other plugins, too");
    }
    boolean asks = staged.hasHistory() || entity.newestSnapshot() >= 0;
    long stored = journal != null && asks ? journal.highest(entity.id()) : 0;
    if (staged.hasHistory()) {
      staged.setReplayedEvents(requireNonNull(journal).check(entity, stored));
    } else if (stored > 0) {
      throw new RefusedIdException(
          "the destination has events, to which the snapshot may not belong");
    }
    if (snapshots != null) {
      snapshots.check(entity);
    }
    state.ifPresent(it -> requireNonNull(states).check(entity.id(), it));
    return stored;
  }

  @Override
  public Appender appender(OrderedTasks tasks, Refusals refusals, Written written) {
    return new PluginAppender(
        tasks,
        (id, events) ->
            refusals.unlessRefused(
                id, () -> written.events().add(call(id, again -> append(id, events, again)))));
  }

  /** A write that has failed may be stored all the same. */
  private int append(String id, List<EventRecord> events, boolean isRepeated) {
    OtherJournal other = requireNonNull(journal);
    if (!isRepeated || other.highest(id) < Entity.numberOf(events.get(0))) {
      other.append(id, events);
    }
    return events.size();
  }

  /** Snapshots come before deletions, so that an id can recover whenever the copy is killed. */
  @Override
  public void finish(Entity entity, Written written) {
    if (snapshots != null) {
      written.snapshots().add(call(entity.id(), again -> snapshots.save(entity)));
    }
    if (entity.staged().hasHistory()) {
      call(
          entity.id(),
          again -> {
            requireNonNull(journal).finish(entity.history(), entity.staged().getReplayedEvents());
            return snapshots != null && snapshots.deleteLater(entity);
          });
    }
    entity
        .state()
        .filter(
            state -> call(entity.id(), again -> requireNonNull(states).save(entity.id(), state)))
        .ifPresent(saved -> written.states().increment());
  }

  @Override
  public void close() {
    Optional.ofNullable(journal).ifPresent(OtherJournal::close);
  }
}
