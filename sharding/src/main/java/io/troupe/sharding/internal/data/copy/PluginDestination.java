package io.troupe.sharding.internal.data.copy;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.sharding.internal.admin.job.Blocking;
import io.troupe.sharding.internal.data.export.JsonLine;
import io.troupe.sharding.internal.data.export.Scope;
import io.troupe.sharding.internal.pekko.SnapshotClient;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.journal.AsyncWriteJournal;
import org.apache.pekko.persistence.snapshot.SnapshotStore;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.jspecify.annotations.Nullable;

/** Other plugins of Pekko Persistence as the destination of a copy. */
final class PluginDestination implements Destination {
  /** For one answer. Journals and snapshot stores give up earlier by themselves. */
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String OWN_PLUGINS = "io.troupe.sharding.plugin.";

  private final ActorSystem system;
  private final StoredObjects objects;
  private final @Nullable OtherJournal journal;
  private final @Nullable SnapshotClient snapshots;
  private final @Nullable OtherStateStore states;
  private boolean hasDeletedEvents;
  private boolean hasSnapshots;

  /**
   * Starts the plugins with these ids.
   *
   * @throws IllegalArgumentException if an id is wrong
   */
  PluginDestination(
      ActorSystem system,
      Optional<String> journal,
      Optional<String> snapshotStore,
      Optional<String> stateStore) {
    if (journal.isEmpty() && snapshotStore.isEmpty() && stateStore.isEmpty()) {
      throw new IllegalArgumentException("name a journal, a snapshot store or a state store");
    }
    this.system = system;
    this.objects = new StoredObjects(system);
    journal.ifPresent(id -> check(id, "journal", AsyncWriteJournal.class));
    snapshotStore.ifPresent(id -> check(id, "snapshot store", SnapshotStore.class));
    stateStore.ifPresent(id -> check(id, "state store", DurableStateStoreProvider.class));
    this.journal = journal.map(id -> new OtherJournal(system, id, objects)).orElse(null);
    this.snapshots = snapshotStore.map(id -> new SnapshotClient(system, id, TIMEOUT)).orElse(null);
    this.states = stateStore.map(id -> new OtherStateStore(system, id, objects)).orElse(null);
  }

  /** Pekko would start a plugin of the wrong kind, which then never answers. */
  private void check(String id, String kind, Class<?> wanted) {
    Config config = system.settings().config();
    String className;
    try {
      className = config.getString(id + ".class");
    } catch (ConfigException e) {
      throw new IllegalArgumentException(
          "this node's configuration has no plugin "
              + JsonLine.shown(id)
              + ": add the "
              + kind
              + "'s artifact and its settings",
          e);
    }
    if (className.startsWith(OWN_PLUGINS)) {
      throw new IllegalArgumentException(id + " is this store itself: name another " + kind);
    } else if (!wanted.isAssignableFrom(load(id, className))) {
      throw new IllegalArgumentException(id + " is no " + kind);
    }
  }

  private Class<?> load(String id, String className) {
    try {
      return Class.forName(
          className, false, ((ExtendedActorSystem) system).dynamicAccess().classLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      throw new IllegalArgumentException("the class of " + id + " is missing: " + className, e);
    }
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

  @Override
  public boolean wouldReplay(String id, EventRecord event) {
    return !requireNonNull(journal).replayOf(id, event).isEmpty();
  }

  @Override
  public long highest(String id) {
    return journal == null ? 0 : journal.highest(id);
  }

  @Override
  public boolean has(String id, EventRecord event) {
    return requireNonNull(journal).has(id, event);
  }

  @Override
  public void skipDeleted(History history, long stored) {
    if (history.getDeletedTo() == history.getHighest() && stored < history.getHighest()) {
      requireNonNull(journal).appendPlaceholder(history.getPersistenceId(), history.getHighest());
    }
  }

  /** The other plugins have no sends or timers that further events could outdate. */
  @Override
  public void requireContinuable(String id) {}

  @Override
  public void append(String id, long after, List<EventRecord> events) {
    requireNonNull(journal).append(id, events);
  }

  @Override
  public void finish(History history, long replayed) {
    requireNonNull(journal).finish(history, replayed);
  }

  @Override
  public boolean save(BackupRecord record) {
    String id = Scope.idOf(record);
    return record.hasState()
        ? requireNonNull(states).save(id, record.getState().getState())
        : save(requireNonNull(snapshots), id, record.getSnapshot().getSnapshot());
  }

  /** An actor may have replaced its snapshot since an earlier copy. */
  private boolean save(SnapshotClient store, String id, Snapshot snapshot) {
    long number = snapshot.getSequenceNr();
    String what = "snapshot " + number;
    Object state = objects.payload(what, snapshot.getState());
    if (Blocking.await(store.load(id, number))
        .filter(it -> objects.areSame(it, state))
        .isPresent()) {
      return false;
    }
    SnapshotMetadata metadata = new SnapshotMetadata(id, number, snapshot.getTimestamp());
    Blocking.await(
        store.save(
            snapshot.hasMetadata()
                ? metadata.withMetadata(objects.payload(what, snapshot.getMetadata()))
                : metadata,
            state));
    if (Blocking.await(store.load(id, number)).isEmpty()) {
      throw new RefusedIdException("the snapshot store does not return its " + what);
    }
    return true;
  }
}
