package io.troupe.actors.internal.common;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages to the {@link KeeperActor}. */
public sealed interface KeeperCommand {
  /**
   * Start the actors of one group, one synod or one name of registers, and keep them running.
   *
   * @param id for the log, as {@code group accounts}; unique on the node
   */
  record Start(String id, List<KeeperActor.Part> parts) implements KeeperCommand {}

  /**
   * Stop the actors that were started under this id. The id can be started again afterwards.
   *
   * @param done completes when they have stopped
   */
  record End(String id, CompletableFuture<Done> done) implements KeeperCommand {}

  /**
   * An actor cannot go on, and stops.
   *
   * @param isFinal whether starting it again cannot help
   */
  record Failed(ActorRef<?> actor, String what, Throwable cause, boolean isFinal)
      implements KeeperCommand {}

  /** Start the actor of this name again: the pause after its failure is over. */
  record Restart(String name) implements KeeperCommand {}

  /** Stop all actors for good, also later ones, because of something outside them. */
  record Stop(String why) implements KeeperCommand {}
}
