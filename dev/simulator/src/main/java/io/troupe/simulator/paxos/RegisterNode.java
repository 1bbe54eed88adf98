package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.register.RegisterEvent;
import io.troupe.protocols.paxos.register.RegisterMessage;
import io.troupe.protocols.paxos.register.RegisterSettings;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulatedNode;
import io.troupe.simulator.group.World;
import java.util.List;

/** A node that keeps registers. */
final class RegisterNode extends SimulatedNode<RegisterLife, RegisterEvent, RegisterMessage> {
  /** Holds what the nodes of a run share. */
  record Setup(
      World world,
      PaxosScenario scenario,
      RegisterSettings settings,
      RegisterSubject subject,
      RegisterCheck check,
      RegisterClients clients) {}

  private final Setup setup;

  RegisterNode(Setup setup, NodeId id, Sender<RegisterMessage> sender) {
    super(setup.world(), id, sender);
    this.setup = setup;
  }

  @Override
  protected RegisterLife start(List<RegisterEvent> events) {
    setup.check().started(id());
    return new RegisterLife(setup, this, events);
  }

  @Override
  public void durable(List<RegisterEvent> events) {
    for (RegisterEvent event : events) {
      setup.check().durable(id(), event);
      if (event instanceof RegisterEvent.StandingChanged it && it.standing().hasTakenOver()) {
        world().coverage().count(Sometimes.WIPED_NODE_REPLACED);
      }
    }
  }
}
