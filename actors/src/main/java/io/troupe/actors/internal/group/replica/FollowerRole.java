package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.client.LocalReply;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.raft.RaftReplica;

/**
 * A follower gives clients' writes to the leader, answers reads itself, and holds both while it
 * knows no leader.
 */
record FollowerRole(RaftReplica raft, RequestRouter router, FollowerReads reads, ReplicaTimer timer)
    implements Role {
  @Override
  public void onRequest(Request request) {
    if (request instanceof Request.Read read
        && read.replyTo() instanceof LocalReply
        && raft.leader().isPresent()) {
      reads.add(read);
      timer.flushSoon();
    } else {
      router.route(request, raft.leader());
    }
  }

  @Override
  public void onFlush() {
    raft.leader().ifPresentOrElse(reads::ask, this::leave);
  }

  @Override
  public void leave() {
    reads.takeGathered().forEach(router::hold);
  }
}
