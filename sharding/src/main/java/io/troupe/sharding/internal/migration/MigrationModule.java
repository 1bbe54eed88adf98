package io.troupe.sharding.internal.migration;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.node.StoreParts;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/** Starts the {@link WorkerElection} with the store of a node whose plugins Troupe replaces. */
public final class MigrationModule implements NodeModule {
  @Override
  public List<String> check(Config config) {
    return List.of();
  }

  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    if (SwitchSettings.read(system.settings().config()).replacesPlugins()) {
      StoreParts.add(
          system, WorkerElection.class, store -> WorkerElection.start(system, store, host));
    }
  }
}
