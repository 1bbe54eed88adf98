package io.troupe.actors.internal.node;

import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.replica.ReplicaEraser;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.Addressee;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages to the root of Troupe in an ActorSystem. */
sealed interface NodeCommand {
  /** Start this node's part in a group, a synod or registers; each is started once. */
  record Start(Addressee id, Plan plan) implements NodeCommand {}

  /** Makes the actors of such a part, given those that they talk to. */
  interface Plan {
    List<SupervisorActor.Child> parts(
        ActorRef<GatewayCommand> gateway, ActorRef<SupervisorCommand> keeper);
  }

  /**
   * End this node's part in a group, a synod or registers. It can be started again afterwards.
   *
   * @param done completes when all its actors have stopped
   */
  record End(Addressee id, CompletableFuture<Done> done) implements NodeCommand {}

  /** Delete what a replica, which does not run any more, has stored on this node. */
  record Erase(ReplicaEraser.Setup what) implements NodeCommand {}

  /** An older node with this node's id was found at {@code address}. */
  record DuplicateFound(String address) implements NodeCommand {}

  /** A node may run at {@code address}. */
  record Found(String address) implements NodeCommand {}
}
