package io.troupe.actors.internal.group.client;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.transport.Recipient;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import org.apache.pekko.actor.typed.ActorRef;

/** Passes what other nodes send to a group on to its actor on this node. */
public record GroupRecipient(ActorRef<ReplicaCommand> replica, Gateway gateway)
    implements Recipient {
  /** Has the gateway send the messages for {@code group} to {@code replica}. */
  public static void register(GroupId group, ActorRef<ReplicaCommand> replica, Gateway gateway) {
    gateway.tell(
        new GatewayCommand.Register(Addressee.group(group), new GroupRecipient(replica, gateway)));
  }

  @Override
  public void receive(NodeId from, Item item) {
    switch (item) {
      case RaftItem raft -> replica.tell(new PeerMessage.Raft(from, raft.header(), raft.message()));
      case ClientRequest request -> {
        Forwarder forwarder = new Forwarder(gateway, from, request.group(), request.requestId());
        replica.tell(new PeerMessage.Forwarded(forwarder, request.kind(), request.command()));
      }
      case ClientReply reply ->
          replica.tell(new PeerMessage.Reply(from, reply.requestId(), reply.outcome()));
      default -> throw new IllegalArgumentException("this is not a message for a group: " + item);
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
