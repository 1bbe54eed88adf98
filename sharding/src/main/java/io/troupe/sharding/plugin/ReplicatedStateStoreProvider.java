package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.plugin.ScalaStateStore;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.node.plugins.journal.StandIns;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;

/** The plugin {@code troupe.sharding.durable-state}; Pekko creates it. */
public final class ReplicatedStateStoreProvider implements DurableStateStoreProvider {
  private final ReplicatedStateStore store;
  private final ScalaStateStore scalaStore;

  public ReplicatedStateStoreProvider(ExtendedActorSystem system, Config config, String path) {
    PluginSections.check(config, path, ReplicatedStateStore.IDENTIFIER);
    StandIns.requireCopied(system.settings().config(), config, path);
    StoreContract.DURABLE_STATE.require(system);
    StateStorage states = new StateStorage(system, config, path);
    this.store = new ReplicatedStateStore(system, states);
    this.scalaStore = new ScalaReplicatedStateStore(store, states, Persistence.get(system));
  }

  @Override
  public ScalaStateStore scaladslDurableStateStore() {
    return scalaStore;
  }

  @Override
  public ReplicatedStateStore javadslDurableStateStore() {
    return store;
  }
}
