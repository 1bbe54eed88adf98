package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import java.util.Optional;

/**
 * Tells the leader that this follower is watched: once in each term, and again well before the
 * leader forgets it. A notice that is not answered is repeated. Belongs to the replica actor.
 */
final class WatchNotice implements ReplyTo {
  private static final long RENEW_NANOS = RaftInput.FollowerWatched.DURATION.toNanos() / 3;

  private final GroupContext context;
  private final RaftReplica raft;
  private final RequestRouter router;
  private long term;
  private long sentNanos;
  private boolean isAnswered;

  WatchNotice(GroupContext context, RaftReplica raft, RequestRouter router) {
    this.context = context;
    this.raft = raft;
    this.router = router;
  }

  void sendIfDue() {
    long now = context.now();
    long pauseNanos = isAnswered ? RENEW_NANOS : context.electionTimeoutNanos();
    NodeId leader = raft.leader().orElse(context.self());
    if ((term != raft.term() || now - sentNanos >= pauseNanos) && !leader.equals(context.self())) {
      term = raft.term();
      sentNanos = now;
      isAnswered = false;
      router.forward(new Request.ReadIndex(this, now, /* isWatched= */ true), leader);
    }
  }

  @Override
  public void committed(Object members, long index) {
    isAnswered = true;
  }

  @Override
  public void committedEncoded(Bytes members, long index) {
    isAnswered = true;
  }

  @Override
  public void rejected(Reason reason, String message, Optional<NodeId> leader) {}

  @Override
  public void unknown(String message) {}
}
