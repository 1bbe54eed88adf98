package io.troupe.sharding.internal.switching;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.switching.MixedClusterActor.Counterpart;
import java.net.URLEncoder;
import org.apache.pekko.actor.ActorPaths;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Says on which side each type runs, and tells the {@link MixedClusterActor} of those that start on
 * Troupe. Thread-safe.
 */
final class SwitchedTypes {
  private final ExtendedActorSystem system;
  private final SwitchSettings settings;
  private @Nullable ActorRef mixedCluster;

  SwitchedTypes(ExtendedActorSystem system, SwitchSettings settings) {
    this.system = system;
    this.settings = settings;
  }

  boolean isOnPekko(String type) {
    return settings.onPekko().contains(type);
  }

  boolean isAnyOnPekko() {
    return !settings.onPekko().isEmpty();
  }

  /**
   * Notes that the application is about to start a type, or a proxy of it.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if the lists of types leave it out
   */
  void starts(String type) {
    settings.requireListed(type);
    if (!isOnPekko(type) && !type.isEmpty()) {
      String guardian =
          system.settings().config().getString("pekko.cluster.sharding.guardian-name");
      String region = "/system/" + guardian + "/" + URLEncoder.encode(type, UTF_8);
      String what = "the entity type " + Printable.of(type);
      lookFor(new Counterpart(what, region, /* isProxy= */ false));
      lookFor(new Counterpart(what, region + "Proxy", /* isProxy= */ true));
    }
  }

  void startsSingleton(String name) {
    String manager = "singletonManager" + name;
    if (ActorPaths.isValidPathElement(manager)) {
      lookFor(new Counterpart("the singleton " + name, "/system/" + manager, /* isProxy= */ false));
    }
  }

  private synchronized void lookFor(Counterpart counterpart) {
    if (system.settings().HasCluster()) {
      if (mixedCluster == null) {
        mixedCluster = MixedClusterActor.start(system);
      }
      mixedCluster.tell(counterpart, ActorRef.noSender());
    }
  }
}
