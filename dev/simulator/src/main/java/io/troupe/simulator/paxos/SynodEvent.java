package io.troupe.simulator.paxos;

import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.simulator.Wrapper;

/** An event of one of the decisions of a run. */
record SynodEvent(int decision, PaxosEvent event) implements Wrapper {
  @Override
  public Object wrapped() {
    return event;
  }
}
