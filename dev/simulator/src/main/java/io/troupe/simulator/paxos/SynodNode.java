package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulatedNode;
import io.troupe.simulator.group.World;
import java.util.List;

/** A node that takes part in the decisions of a synod. */
final class SynodNode extends SimulatedNode<SynodLife, SynodEvent, SynodMessage> {
  /** Holds what the nodes of a run share. */
  record Setup(
      World world, PaxosScenario scenario, SynodSubject subject, SynodCheck check, int decisions) {}

  private final Setup setup;

  SynodNode(Setup setup, NodeId id, Sender<SynodMessage> sender) {
    super(setup.world(), id, sender);
    this.setup = setup;
  }

  @Override
  protected SynodLife start(List<SynodEvent> events) {
    setup.check().started(id());
    return new SynodLife(setup, this, events);
  }

  @Override
  public void durable(List<SynodEvent> events) {
    for (SynodEvent event : events) {
      setup.check().durable(id(), event);
      if (event.event() instanceof PaxosEvent.Restated all && all.standing().hasTakenOver()) {
        world().coverage().count(Sometimes.WIPED_NODE_REPLACED);
      }
    }
  }
}
