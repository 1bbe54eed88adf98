package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RoleKind;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** A candidate holds clients' requests until the election is over. */
final class CandidateBehavior extends ReplicaBehavior {
  CandidateBehavior(ActorContext<ReplicaCommand> context, Replica replica) {
    super(context, replica, RoleKind.CANDIDATE);
  }

  @Override
  void onRequest(Request request) {
    Optional<NodeId> named = replica.search.guess();
    if (replica.reads.answer(request)) {
      return;
    } else if (named.isPresent()) {
      replica.forward(request, named.get());
    } else {
      replica.hold(request);
    }
  }
}
