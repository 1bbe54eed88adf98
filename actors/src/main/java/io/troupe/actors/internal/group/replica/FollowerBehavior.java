package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.LocalReply;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RoleKind;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * A follower gives clients' writes to the leader, answers reads itself, and holds both while it
 * knows no leader. One that is no member hears no leader, and asks the members one after the other.
 */
final class FollowerBehavior extends ReplicaBehavior {
  private boolean flushAsked;

  FollowerBehavior(ActorContext<ReplicaCommand> context, Replica replica) {
    super(context, replica, RoleKind.FOLLOWER);
  }

  @Override
  void onRequest(Request request) {
    if (replica.reads.answer(request)) {
      return;
    } else if (request instanceof Request.Read read
        && read.replyTo() instanceof LocalReply
        && replica.leader().isPresent()) {
      replica.reads.add(read);
      askForFlush();
      return;
    }
    Optional<NodeId> leader = replica.leader().or(replica.search::guess);
    if (leader.isPresent()) {
      replica.forward(request, leader.get());
    } else {
      replica.hold(request);
    }
  }

  private void askForFlush() {
    if (!flushAsked) {
      flushAsked = true;
      getContext().getSelf().tell(new ReplicaCommand.Flush());
    }
  }

  @Override
  void onFlush() {
    flushAsked = false;
    replica
        .leader()
        .ifPresentOrElse(
            replica.reads::ask, () -> replica.reads.takeGathered().forEach(replica::hold));
  }

  @Override
  void leave() {
    replica.reads.takeGathered().forEach(replica::hold);
  }
}
