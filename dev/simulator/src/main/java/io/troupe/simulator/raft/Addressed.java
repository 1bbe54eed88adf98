package io.troupe.simulator.raft;

import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.raft.RaftMessage;

/** A message with what stands beside it. */
record Addressed(RaftHeader header, RaftMessage message) implements Post {
  @Override
  public Object wrapped() {
    return message;
  }
}
