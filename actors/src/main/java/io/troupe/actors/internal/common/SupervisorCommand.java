package io.troupe.actors.internal.common;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages to the {@link SupervisorActor}. */
public sealed interface SupervisorCommand {
  /**
   * Start the actors of one group, one synod or one name of registers, and keep them running.
   *
   * @param id for the log, as {@code group accounts}; unique on the node
   */
  record Start(String id, List<SupervisorActor.Child> children) implements SupervisorCommand {}

  /**
   * Stop the actors that were started under this id. The id can be started again afterwards.
   *
   * @param done completes when they have stopped
   */
  record End(String id, CompletableFuture<Done> done) implements SupervisorCommand {}

  /**
   * An actor cannot go on, and stops.
   *
   * @param isFinal whether starting it again cannot help
   */
  record Failed(ActorRef<?> actor, String what, Throwable cause, boolean isFinal)
      implements SupervisorCommand {}

  /** Start the actor of this name again: the pause after its failure is over. */
  record Restart(String name) implements SupervisorCommand {}

  /** Stop all actors for good, also later ones, because of something outside them. */
  record Stop(String why) implements SupervisorCommand {}
}
