package io.troupe.sharding.internal.cluster.downing;

import io.troupe.actors.Troupe;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/**
 * Starts the {@link JoinActor} before all other extensions. Those may take longer than {@code
 * seed-node-timeout}, after which Pekko's first seed node would form a second cluster.
 */
public final class EarlyJoin extends AbstractExtensionId<Extension> {
  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    // An application that starts Troupe itself may wait until Pekko has formed a cluster.
    boolean startsTroupe =
        system
            .settings()
            .config()
            .getStringList("pekko.actor.typed.library-extensions")
            .contains(Troupe.Id.class.getName());
    return startsTroupe ? LocalStore.get(system) : new Extension() {};
  }
}
