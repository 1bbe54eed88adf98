package io.troupe.sharding.internal.cluster.downing;

import io.troupe.actors.spi.FailedStart;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;

/** Starts the {@link LocalBootstrap} before all other extensions, which may take long. */
public final class EarlyJoin extends AbstractExtensionId<Extension> {
  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    return FailedStart.guard(system, () -> start(system));
  }

  private static Extension start(ExtendedActorSystem system) {
    return LocalBootstrap.startsEarly(system.settings().config())
        ? LocalBootstrap.get(system)
        : new Extension() {};
  }
}
