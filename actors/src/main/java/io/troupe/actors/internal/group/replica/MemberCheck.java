package io.troupe.actors.internal.group.replica;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether a group counts on a replica that hears no leader. The group may have moved to
 * other nodes while this one was away: then the replica's log says for ever that it is a member.
 * Belongs to the replica actor.
 */
final class MemberCheck {
  private final GroupContext context;
  private final RaftReplica raft;
  private final RequestRouter router;
  private boolean isAsking;

  /** Whether the leader has said so, and none was heard since that was asked. */
  private boolean isOutside;

  /** Counts how often a leader was heard of. */
  private int heard;

  MemberCheck(GroupContext context, RaftReplica raft, RequestRouter router) {
    this.context = context;
    this.raft = raft;
    this.router = router;
  }

  /**
   * Returns whether the group may count on this replica, now or after a change of members that is
   * under way, or until it has handed over.
   */
  boolean isNeeded() {
    return raft.role() == RoleKind.LEADER
        || (!isOutside
            && (!raft.areMembersCertain()
                || Stream.of(raft.members(), raft.committedMembers())
                    .anyMatch(members -> members.all().contains(context.self()))));
  }

  /** The replica follows a leader, which may have made it a member again. */
  void leaderHeard() {
    heard++;
    isOutside = false;
  }

  /** Refuses to retire. If no leader is heard, one is asked, so that the next try may succeed. */
  void refuse(ClientCommand.Retire retire) {
    String why =
        "group %s: node %s may still be a member; the last committed members are %s"
            .formatted(context.group(), context.self(), raft.committedMembers());
    retire.done().completeExceptionally(new MembersChangeException.Refused(why));
    router.suggest(retire.nodes());
    if (!isAsking && raft.leader().isEmpty()) {
      isAsking = true;
      router.forward(
          new Request.ReadIndex(new Answer(heard), context.now(), /* isWatched= */ false),
          router.searchTarget());
    }
  }

  private final class Answer implements ReplyTo {
    private final int heardBefore;

    private Answer(int heardBefore) {
      this.heardBefore = heardBefore;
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

    /** A group that the operator had go on from one node has the same name, and is another one. */
    private boolean isWithoutThis(Members theirs) {
      long own = raft.members().group();
      return (own == 0 || own == theirs.group()) && !theirs.all().contains(context.self());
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
