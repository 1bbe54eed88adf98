package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.util.Optional;

/**
 * Finds out whether a group counts on a replica that hears no leader. The group may have moved to
 * other nodes while this one was away: then the replica's log says for ever that it is a member.
 * Belongs to the replica actor.
 */
final class MemberCheck {
  private final Replica replica;
  private boolean isAsking;

  /** Whether the leader has said so, and none was heard since that was asked. */
  private boolean isOutside;

  /** Counts how often a leader was heard of. */
  private int heard;

  MemberCheck(Replica replica) {
    this.replica = replica;
  }

  /** Returns whether the replica is certain to be no member. */
  boolean isOutside() {
    return isOutside;
  }

  /** The replica follows a leader, which may have made it a member again. */
  void leaderHeard() {
    heard++;
    isOutside = false;
  }

  /** Asks whoever leads the group, unless that is known here. */
  void ask() {
    if (!isAsking && replica.leader().isEmpty()) {
      isAsking = true;
      Request.ReadIndex question = new Request.ReadIndex(new Answer(heard), replica.now());
      replica.forward(question, replica.search.next());
    }
  }

  private final class Answer implements ReplyTo {
    private final int heardBefore;

    private Answer(int heardBefore) {
      this.heardBefore = heardBefore;
    }

    @Override
    public GroupId group() {
      return replica.setup.group();
    }

    @Override
    public void committed(Object reply, long index) {
      isAsking = false;
    }

    /** No members come while they change. */
    @Override
    public void committedEncoded(Bytes members, long index) {
      isAsking = false;
      isOutside =
          heard == heardBefore && members.size() > 0 && isWithoutThis(Members.decode(members));
    }

    /** A group that people had go on from one node has the same name, and is another one. */
    private boolean isWithoutThis(Members theirs) {
      long own = replica.members().group();
      return (own == 0 || own == theirs.group()) && !theirs.all().contains(replica.setup.self());
    }

    @Override
    public void rejected(Reason reason, String message, Optional<NodeId> leader) {
      isAsking = false;
    }

    @Override
    public void unknown(String message) {
      isAsking = false;
    }
  }
}
