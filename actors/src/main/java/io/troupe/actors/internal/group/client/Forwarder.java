package io.troupe.actors.internal.group.client;

import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.Optional;

/** A node that forwarded a request of its client to this one, and waits for the outcome. */
public record Forwarder(Gateway gateway, NodeId node, GroupId group, long requestId) {
  void answer(CarriedOutcome outcome) {
    gateway.tell(new GatewayCommand.Send(node, new ClientReply(requestId, group, outcome)));
  }

  /** No replica here takes the request: it can be tried elsewhere, at {@code leader} if known. */
  public void refuse(String why, Optional<NodeId> leader) {
    answer(new CarriedOutcome.Rejected(CarriedOutcome.Reason.STOPPING, why, leader));
  }
}
