package io.troupe.sharding.internal.base;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;

/**
 * Sends to actors of other nodes by their paths, which include the address. Artery's untrusted mode
 * drops actor selections, so references are used there.
 */
public final class RemoteActors {
  private static final String TRUSTED_PATHS = "pekko.remote.artery.trusted-selection-paths";

  private RemoteActors() {}

  public static void tell(ActorSystem system, String path, Object message, ActorRef sender) {
    if (isUntrusted(system)) {
      resolve(system, path).tell(message, sender);
    } else {
      system.actorSelection(path).tell(message, sender);
    }
  }

  public static CompletionStage<Object> ask(
      ActorSystem system, String path, Object message, Duration timeout) {
    return isUntrusted(system)
        ? Patterns.ask(resolve(system, path), message, timeout)
        : Patterns.ask(system.actorSelection(path), message, timeout);
  }

  /** Returns whether Artery lets other nodes select the actor of this node at a path. */
  public static boolean maySelect(ActorSystem system, String path) {
    return !isUntrusted(system)
        || system.settings().config().getStringList(TRUSTED_PATHS).contains(path);
  }

  public static boolean isUntrusted(ActorSystem system) {
    return system.settings().config().getBoolean("pekko.remote.artery.untrusted-mode");
  }

  private static ActorRef resolve(ActorSystem system, String path) {
    return Adapter.toClassic(ActorRefResolver.get(Adapter.toTyped(system)).resolveActorRef(path));
  }
}
