package io.troupe.simulator.paxos;

import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.simulator.Wrapper;

/** A message about one of the decisions of a run. */
record SynodMessage(int decision, PaxosMessage message) implements Wrapper {
  @Override
  public Object wrapped() {
    return message;
  }
}
