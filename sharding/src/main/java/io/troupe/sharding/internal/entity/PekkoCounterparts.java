package io.troupe.sharding.internal.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.entity.MixedClusterActor.Counterpart;
import java.net.URLEncoder;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorPaths;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Has the {@link MixedClusterActor} look on the other members for Pekko's form of each entity type
 * and singleton that starts on Troupe. Thread-safe.
 */
public final class PekkoCounterparts {
  /** The remedy for a cluster in which only some nodes have moved to Troupe. */
  public static final String FIX =
      ("A rolling update cannot switch a type or a singleton: stop the nodes that have it on Pekko"
              + " first, and give all nodes the same release and the same %s. See"
              + " docs/start/switch.md")
          .formatted(SwitchSettings.KEY);

  private final ExtendedActorSystem system;
  private @Nullable ActorRef mixedCluster;

  PekkoCounterparts(ExtendedActorSystem system) {
    this.system = system;
  }

  /** Notes that a type, or a proxy of it, is about to start. */
  void startsType(String type) {
    String guardian = system.settings().config().getString("pekko.cluster.sharding.guardian-name");
    String region = "/system/" + guardian + "/" + URLEncoder.encode(type, UTF_8);
    String what = "the entity type " + Printable.of(type);
    tell(new Counterpart(what, region, /* isProxy= */ false));
    tell(new Counterpart(what, region + "Proxy", /* isProxy= */ true));
  }

  /**
   * Notes that a singleton is about to start.
   *
   * @param cleared is completed when the singleton may begin its work, and never if this node ends
   *     because Pekko has that singleton
   */
  public void startsSingleton(String name, CompletableFuture<Boolean> cleared) {
    String manager = "singletonManager" + name;
    if (system.settings().HasCluster() && ActorPaths.isValidPathElement(manager) && getsAnswers()) {
      Counterpart counterpart =
          new Counterpart("the singleton " + name, "/system/" + manager, /* isProxy= */ false);
      tell(new MixedClusterActor.Clear(counterpart, cleared));
    } else {
      cleared.complete(true);
    }
  }

  /** In the untrusted mode, members drop the question. */
  private boolean getsAnswers() {
    return !system.settings().config().getBoolean("pekko.remote.artery.untrusted-mode");
  }

  private synchronized void tell(Object message) {
    if (system.settings().HasCluster()) {
      if (mixedCluster == null) {
        mixedCluster = MixedClusterActor.start(system);
      }
      mixedCluster.tell(message, ActorRef.noSender());
    }
  }
}
