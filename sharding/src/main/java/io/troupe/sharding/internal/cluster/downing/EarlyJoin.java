package io.troupe.sharding.internal.cluster.downing;

import com.typesafe.config.Config;
import io.troupe.actors.Troupe;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/** Starts the {@link JoinActor} before all other extensions, which may take long. */
public final class EarlyJoin extends AbstractExtensionId<Extension> {
  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    return startsTroupe(system.settings().config()) ? LocalStore.get(system) : new Extension() {};
  }

  /** An application that starts Troupe itself may wait until Pekko has formed a cluster. */
  static boolean startsTroupe(Config config) {
    return config
        .getStringList("pekko.actor.typed.library-extensions")
        .contains(Troupe.Id.class.getName());
  }
}
