package io.troupe.actors.internal.paxos;

import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.transport.Recipient;
import io.troupe.actors.internal.wire.ActorMessage;
import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.PaxosItem;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.actors.internal.wire.RegisterItem;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.register.RegisterInput;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Carries messages between the roles of this node, and between them and those of other nodes. A
 * role that is reading its journal, or has stopped, gets none: they may be lost. Thread-safe.
 */
public final class RoleMail implements Recipient {
  private final NodeId self;
  private final Gateway gateway;
  private final Map<PaxosRole, ActorRef<Object>> roles = new ConcurrentHashMap<>();

  public RoleMail(NodeId self, Gateway gateway) {
    this.self = self;
    this.gateway = gateway;
  }

  /** Delivers messages for {@code role} to {@code actor} from now on. */
  public void open(PaxosRole role, ActorRef<Object> actor) {
    roles.put(role, actor);
  }

  /** Drops messages for {@code role} from now on. */
  public void close(PaxosRole role) {
    roles.remove(role);
  }

  public void send(NodeId to, Item item) {
    if (to.equals(self)) {
      receive(self, item);
    } else {
      gateway.tell(new GatewayCommand.Send(to, item));
    }
  }

  @Override
  public void receive(NodeId from, Item item) {
    switch (item) {
      case PaxosItem synod ->
          deliver(synod.message().receivers(), new PaxosInput.Received(from, synod.message()));
      case RegisterItem register ->
          deliver(
              List.of(register.message().receiver()),
              new RegisterInput.Received(from, register.message()));
      case RaftItem _, ClientRequest _, ClientReply _, ActorMessage _, BulkChunk _ ->
          throw new IllegalArgumentException("not a Paxos message: " + item);
    }
  }

  private void deliver(List<PaxosRole> receivers, Object input) {
    for (PaxosRole role : receivers) {
      ActorRef<Object> actor = roles.get(role);
      if (actor != null) {
        actor.tell(input);
      }
    }
  }
}
