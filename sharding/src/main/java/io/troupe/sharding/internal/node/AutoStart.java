package io.troupe.sharding.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.spi.FailedStart;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * Starts the store with the ActorSystem on a node that holds shards. Other nodes need its replicas,
 * even if none of its own actors ever persists. {@code reference.conf} names this class.
 */
public final class AutoStart extends ExtensionId<Extension> {
  private static final AutoStart INSTANCE = new AutoStart();

  private AutoStart() {}

  /** Called by Pekko. */
  public static AutoStart getInstance() {
    return INSTANCE;
  }

  @Override
  public Extension createExtension(ActorSystem<?> system) {
    return FailedStart.guard(system, () -> start(system));
  }

  private static Extension start(ActorSystem<?> system) {
    // Checks the settings, whichever of Troupe's extensions Pekko loads first.
    ReplicaHost.get(system);
    Config config = system.settings().config();
    if (isEnabledIn(config)
        && LocalNode.holdsForOthers(system, StoreModule.isDefaultPlugin(config))) {
      StoreNode.get(system);
    }
    return new Extension() {};
  }

  static boolean isEnabledIn(Config config) {
    return StoreSettings.section(config).flag("auto-start");
  }
}
