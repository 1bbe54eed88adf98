package io.troupe.sharding.internal.node.plugins;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.node.plugins.journal.ReadOnlyJournal;
import io.troupe.sharding.internal.node.plugins.journal.ReadOnlySnapshotStore;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;

/**
 * The replicated store, read without taking any persistence id over. Each read-only plugin has the
 * settings, and so the event adapters, of the plugin that a behavior would use. Thread-safe.
 */
public final class ReadOnlyStores implements TrialRecovery.Stores {

  /** The places where the snapshots of entities are. */
  private enum Snapshots {
    IN_PLUGIN_OF_BEHAVIOR,
    COPIED,
    PERHAPS_LEFT_BEHIND
  }

  /** The kinds of deleted history that no snapshot in the replicated store stands for. */
  private enum Cut {
    NONE,
    MADE_HERE,
    RESTORED
  }

  private final ActorSystem system;
  private final Snapshots snapshots;
  private final StateStorage states;

  private final DerivedPlugins derived;

  private final Cut cut;
  private final Class<? extends ReadOnlySnapshotStore> snapshotStore;

  private ReadOnlyStores(
      ReadOnlyStores whole, Cut cut, Class<? extends ReadOnlySnapshotStore> snapshotStore) {
    this.snapshotStore = snapshotStore;
    this.system = whole.system;
    this.snapshots = whole.snapshots;
    this.states = whole.states;
    this.derived = whole.derived;
    this.cut = cut;
  }

  private ReadOnlyStores(ActorSystem system, Snapshots snapshots) {
    this.snapshots = snapshots;
    this.cut = Cut.NONE;
    this.snapshotStore = ReadOnlySnapshotStore.class;
    this.system = system;
    this.derived = new DerivedPlugins(system.settings().config());
    this.states =
        new StateStorage(
            system, ConfigFactory.parseMap(Map.of("shares-data", true)), Plugins.READ_ONLY);
  }

  /** Returns what the entities of this node recover from, also another plugin's snapshots. */
  public static ReadOnlyStores ofEntities(ActorSystem system) {
    return new ReadOnlyStores(system, Snapshots.IN_PLUGIN_OF_BEHAVIOR);
  }

  /**
   * Returns only the replicated store, whichever plugins a behavior names.
   *
   * @param hasSnapshots whether the source of the copy has a snapshot store
   */
  public static ReadOnlyStores ofCopy(ActorSystem system, boolean hasSnapshots) {
    return new ReadOnlyStores(
        system, hasSnapshots ? Snapshots.COPIED : Snapshots.PERHAPS_LEFT_BEHIND);
  }

  /**
   * Returns the same stores for an id whose history an actor has cut on purpose.
   *
   * @param isRestored whether a backup says so. That does not count for a behavior with another
   *     snapshot plugin, whose snapshots the backup lacks
   */
  public ReadOnlyStores acceptingCut(boolean isRestored) {
    return new ReadOnlyStores(this, isRestored ? Cut.RESTORED : Cut.MADE_HERE, snapshotStore);
  }

  /** Returns the same stores for an id that has no snapshot in the replicated store. */
  public ReadOnlyStores withoutSnapshot() {
    return new ReadOnlyStores(this, cut, ReadOnlySnapshotStore.Empty.class);
  }

  @Override
  public Plugin journal(Plugin own, Plugin ownSnapshots) {
    if (cut == Cut.MADE_HERE || (cut == Cut.RESTORED && !readsOtherPlugin(ownSnapshots))) {
      return derived.of(own, "journal", ReadOnlyJournal.Lenient.class);
    }
    boolean mayLackSnapshots =
        snapshots == Snapshots.PERHAPS_LEFT_BEHIND || readsOtherPlugin(ownSnapshots);
    return derived.of(
        own, "journal", mayLackSnapshots ? ReadOnlyJournal.Strict.class : ReadOnlyJournal.class);
  }

  @Override
  public Plugin snapshotStore(Plugin own) {
    return readsOtherPlugin(own) ? own : derived.of(own, "snapshot-store", snapshotStore);
  }

  private boolean readsOtherPlugin(Plugin ownSnapshots) {
    Config node = system.settings().config();
    String id =
        ownSnapshots.id().isEmpty()
            ? node.getString("pekko.persistence.snapshot-store.plugin")
            : ownSnapshots.id();
    return snapshots == Snapshots.IN_PLUGIN_OF_BEHAVIOR
        && !id.isEmpty()
        && !DerivedPlugins.isReplicated(
            ownSnapshots.config().map(it -> it.withFallback(node)).orElse(node), id);
  }

  @Override
  public CompletionStage<GetObjectResult<Object>> state(String id) {
    return states.read(id);
  }
}
