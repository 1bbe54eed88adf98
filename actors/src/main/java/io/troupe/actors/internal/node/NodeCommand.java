package io.troupe.actors.internal.node;

import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.replica.ReplicaDeletion;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.wire.Addressee;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages to the root of Troupe in an ActorSystem. */
sealed interface NodeCommand {
  /** The first message to a root that has made the {@link OlderNodeCheck}. */
  record Run(NodeActor.GatewayPlan gateway) implements NodeCommand {}

  /** Starts this node's actors of a group, a synod or registers; each is started once. */
  record Start(Addressee id, Plan plan) implements NodeCommand {}

  /** Creates those actors, given those that they talk to. */
  interface Plan {
    List<SupervisorActor.Child> children(Gateway gateway, ActorRef<SupervisorCommand> supervisor);
  }

  /**
   * Stops this node's actors of a group, a synod or registers. They can be started again
   * afterwards.
   *
   * @param done completes when all its actors have stopped
   */
  record End(Addressee id, CompletableFuture<Done> done) implements NodeCommand {}

  /** Delete what a replica, which does not run any more, has stored on this node. */
  record Delete(ReplicaDeletion.Setup what) implements NodeCommand {}

  /** The node at {@code address} holds this node's id. */
  record DuplicateFound(String address) implements NodeCommand {}

  /** A node may run at {@code address}. */
  record Found(String address) implements NodeCommand {}

  /** The member at {@code address} was removed from the Pekko Cluster. */
  record Removed(String address) implements NodeCommand {}
}
