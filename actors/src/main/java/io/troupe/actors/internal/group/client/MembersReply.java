package io.troupe.actors.internal.group.client;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome.Reason;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Somebody on this node waits for a change of members, or to be told the members. */
public record MembersReply(GroupId group, CompletableFuture<Members> result) implements ReplyTo {
  @Override
  public void committed(Object reply, long index) {
    result.complete((Members) reply);
  }

  @Override
  public void committedEncoded(Bytes reply, long index) {
    if (reply.size() == 0) { // the answer to a ReadIndex while they change
      String why = "the members are being changed already; wait for that, or ask the leader";
      result.completeExceptionally(new MembersChangeException.Refused(named(why)));
    } else {
      result.complete(Members.decode(reply));
    }
  }

  @Override
  public void rejected(Reason reason, String message, Optional<NodeId> leader) {
    result.completeExceptionally(new MembersChangeException.Refused(named(message)));
  }

  @Override
  public void unknown(String message) {
    result.completeExceptionally(new MembersChangeException.Unknown(named(message)));
  }

  private String named(String message) {
    return "group " + group + ": " + message;
  }
}
