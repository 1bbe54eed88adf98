package io.troupe.sharding.internal.data.rehearsal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.data.source.BlockingStreams;
import io.troupe.sharding.internal.pekko.TrialRecovery;
import io.troupe.sharding.internal.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.plugins.journal.ReadOnlyJournal;
import io.troupe.sharding.internal.plugins.journal.ReadOnlySnapshotStore;
import io.troupe.sharding.internal.plugins.journal.StateStorage;
import io.troupe.sharding.plugin.ReplicatedJournal;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;

/**
 * The replicated store, read without taking any persistence id over. Each read-only plugin has the
 * settings, and so the event adapters, of the plugin that a behavior would use. Thread-safe.
 */
final class TroupeStores implements TrialRecovery.Stores {
  private final ActorSystem system;
  private final StateStorage states;

  TroupeStores(ActorSystem system) {
    this.system = system;
    this.states =
        new StateStorage(
            system, ConfigFactory.parseMap(Map.of("shares-data", true)), "troupe-rehearsal");
  }

  private static boolean isReplicated(Config config, String id) {
    return !id.isEmpty()
        && config.hasPath(id + ".class")
        && config.getString(id + ".class").startsWith(ReplicatedJournal.class.getPackageName());
  }

  @Override
  public Plugin journal(Plugin own) {
    return readOnly(own, "journal", ReadOnlyJournal.class);
  }

  @Override
  public Plugin snapshotStore(Plugin own) {
    return readOnly(own, "snapshot-store", ReadOnlySnapshotStore.class);
  }

  private Plugin readOnly(Plugin own, String kind, Class<?> plugin) {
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
    String id = "troupe-rehearsal." + model;
    return new Plugin(
        id,
        Optional.of(ConfigFactory.parseMap(changes).withFallback(all.getConfig(model)).atPath(id)));
  }

  @Override
  public CompletionStage<GetObjectResult<Object>> state(String id) {
    return states.read(id);
  }

  /** Lists the ids of the kinds of data that a source has, on this thread. */
  void listIds(CopySource source, Consumer<String> each) {
    if (source.journal().isPresent()) {
      BlockingStreams.forEach(
          system,
          PersistenceQuery.get(system)
              .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
              .currentPersistenceIds(),
          each);
    }
    if (source.stateStore().isPresent()) {
      BlockingStreams.forEach(
          system,
          DurableStateStoreRegistry.get(system)
              .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER)
              .currentPersistenceIds(Optional.empty(), Long.MAX_VALUE),
          each);
    }
  }
}
