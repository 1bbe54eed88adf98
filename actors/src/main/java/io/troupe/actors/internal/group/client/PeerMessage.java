package io.troupe.actors.internal.group.client;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.raft.RaftMessage;
import java.util.Optional;

/** A message from another node. */
public sealed interface PeerMessage extends ReplicaCommand {
  /** A message of the protocol. */
  record Raft(NodeId from, RaftHeader header, RaftMessage message) implements PeerMessage {}

  /** A request of a client on another node; {@code content} is encoded. */
  record Forwarded(Forwarder from, ClientRequest.Kind kind, Bytes content) implements PeerMessage {
    @Override
    public void giveUp(String why) {
      from.refuse(why, Optional.empty());
    }
  }

  /** The outcome of a request that this node forwarded to {@code from}. */
  record Reply(NodeId from, long requestId, CarriedOutcome outcome) implements PeerMessage {}
}
