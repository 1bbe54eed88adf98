package io.troupe.sharding.internal.base.pekko;

import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorPaths;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.RemoteActorRef;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.artery.Association;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Sends through Artery's stream for large messages. Artery chooses that stream by the path of the
 * reference that it is given, which for an actor selection is always the root.
 */
public final class LargeMessages {
  private LargeMessages() {}

  /**
   * Returns whether {@code large-message-destinations} matches an actor of that name in /system.
   */
  public static boolean isDestination(ActorSystem system, String belowSystem) {
    List<String> elements = List.of(("system/" + belowSystem).split("/", -1));
    return system.provider() instanceof RemoteActorRefProvider remote
        && remote.remoteSettings().Artery().Enabled()
        && remote
            .remoteSettings()
            .Artery()
            .LargeMessageDestinations()
            .find(CollectionConverters.asScala(elements).toList())
            .isDefined();
  }

  /** Returns a function that sends to a path with an address. Needs some such destination. */
  public static Consumer<Object> to(ActorSystem system, String path) {
    // Each selection gets a new reference to the root, so no other sender is affected.
    ActorSelection selection = system.actorSelection(ActorPaths.fromString(path));
    if (selection.anchor() instanceof RemoteActorRef root) {
      root.cachedSendQueueIndex_$eq(Association.LargeQueueIndex());
    }
    return message -> selection.tell(message, ActorRef.noSender());
  }
}
