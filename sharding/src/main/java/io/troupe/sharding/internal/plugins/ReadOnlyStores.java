package io.troupe.sharding.internal.plugins;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.pekko.TrialRecovery;
import io.troupe.sharding.internal.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.plugins.journal.ReadOnlyJournal;
import io.troupe.sharding.internal.plugins.journal.ReadOnlySnapshotStore;
import io.troupe.sharding.internal.plugins.journal.StateStorage;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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

  private final ActorSystem system;
  private final Snapshots snapshots;
  private final StateStorage states;

  /** By class and id, for the behaviors that have no configuration of their own. */
  private final Map<String, Plugin> known = new ConcurrentHashMap<>();

  private ReadOnlyStores(ActorSystem system, Snapshots snapshots) {
    this.snapshots = snapshots;
    this.system = system;
    this.states =
        new StateStorage(
            system, ConfigFactory.parseMap(Map.of("shares-data", true)), "troupe-read-only");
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

  private static boolean isReplicated(Config config, String id) {
    return !id.isEmpty()
        && config.hasPath(id + ".class")
        && config.getString(id + ".class").startsWith("io.troupe.sharding.plugin.");
  }

  @Override
  public Plugin journal(Plugin own, Plugin ownSnapshots) {
    boolean mayLackSnapshots =
        snapshots == Snapshots.PERHAPS_LEFT_BEHIND || readsOtherPlugin(ownSnapshots);
    return readOnly(
        own, "journal", mayLackSnapshots ? ReadOnlyJournal.Strict.class : ReadOnlyJournal.class);
  }

  @Override
  public Plugin snapshotStore(Plugin own) {
    return readsOtherPlugin(own)
        ? own
        : readOnly(own, "snapshot-store", ReadOnlySnapshotStore.class);
  }

  private boolean readsOtherPlugin(Plugin ownSnapshots) {
    Config node = system.settings().config();
    String id =
        ownSnapshots.id().isEmpty()
            ? node.getString("pekko.persistence.snapshot-store.plugin")
            : ownSnapshots.id();
    return snapshots == Snapshots.IN_PLUGIN_OF_BEHAVIOR
        && !id.isEmpty()
        && !isReplicated(ownSnapshots.config().map(it -> it.withFallback(node)).orElse(node), id);
  }

  private Plugin readOnly(Plugin own, String kind, Class<?> plugin) {
    return own.config().isPresent()
        ? derive(own, kind, plugin)
        : known.computeIfAbsent(plugin + " " + own.id(), key -> derive(own, kind, plugin));
  }

  private Plugin derive(Plugin own, String kind, Class<?> plugin) {
    Config node = system.settings().config();
    Config all = own.config().map(it -> it.withFallback(node)).orElse(node);
    String model =
        Stream.of(own.id(), node.getString("pekko.persistence." + kind + ".plugin"))
            .filter(id -> isReplicated(all, id))
            .findFirst()
            .orElse("troupe.sharding." + kind);
    // The replicated journal has no replay filter either.
    Map<String, Object> changes =
        Map.of("class", plugin.getName(), "shares-data", true, "replay-filter.mode", "off");
    String id = "troupe-read-only." + plugin.getSimpleName() + "." + model;
    return new Plugin(
        id,
        Optional.of(ConfigFactory.parseMap(changes).withFallback(all.getConfig(model)).atPath(id)));
  }

  @Override
  public CompletionStage<GetObjectResult<Object>> state(String id) {
    return states.read(id);
  }
}
