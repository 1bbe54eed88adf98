package io.troupe.actors.internal.group.client;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.transport.Recipient;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import org.apache.pekko.actor.typed.ActorRef;

/** Tells a replica, or who stands in for one, what other nodes send to its group. */
public record GroupRecipient(ActorRef<ReplicaCommand> replica, ActorRef<GatewayCommand> gateway)
    implements Recipient {
  @Override
  public void receive(NodeId from, Item item) {
    if (item instanceof RaftItem raft) {
      replica.tell(new ReplicaCommand.FromPeer(from, raft.header(), raft.message()));
    } else if (item instanceof ClientRequest request) {
      Forwarder forwarder = new Forwarder(gateway, from, request.group(), request.requestId());
      replica.tell(
          switch (request.kind()) {
            case WRITE -> new ReplicaCommand.ForwardedWrite(forwarder, request.command());
            case READ -> new ReplicaCommand.ForwardedRead(forwarder, request.command());
            case READ_INDEX -> new ReplicaCommand.ForwardedReadIndex(forwarder);
            case CHANGE_MEMBERS -> new ReplicaCommand.ForwardedChange(forwarder, request.command());
          });
    } else if (item instanceof ClientReply reply) {
      replica.tell(new ReplicaCommand.ForwardedReply(from, reply.requestId(), reply.outcome()));
    } else {
      throw new IllegalArgumentException("no replica takes " + item);
    }
  }

  @Override
  public void reachable(NodeId node) {
    replica.tell(new ReplicaCommand.Happened(new RaftInput.PeerReachable(node)));
  }

  @Override
  public void unreachable(NodeId node) {
    replica.tell(new ReplicaCommand.Happened(new RaftInput.PeerUnreachable(node)));
  }
}
