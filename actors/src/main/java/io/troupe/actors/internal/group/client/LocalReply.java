package io.troupe.actors.internal.group.client;

import io.troupe.actors.Codec;
import io.troupe.actors.Outcome;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.common.Caller;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import java.util.Optional;

/** A client of this node waits. */
public record LocalReply<R>(Codec<R> replies, Caller<Outcome<R>> caller) implements ReplyTo {
  @Override
  @SuppressWarnings("unchecked") // the group's own state machine made it
  public void committed(Object reply, long index) {
    caller.answerWith(new Outcome.Committed<>((R) reply, index));
  }

  @Override
  public void committedEncoded(Bytes reply, long index) {
    caller.answer(() -> new Outcome.Committed<>(replies.decode(reply.asReadOnlyBuffer()), index));
  }

  @Override
  public void rejected(Reason reason, String message, Optional<NodeId> leader) {
    caller.rejected(reason, message);
  }

  @Override
  public void unknown(String message) {
    caller.unknown(message);
  }
}
