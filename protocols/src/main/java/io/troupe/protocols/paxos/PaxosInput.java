package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;

/** One thing that can happen to a role. A role ignores what does not concern it. */
public sealed interface PaxosInput {

  /**
   * Time has passed. This input is due whenever the role's {@code wakeAtNanos} is reached, and
   * harmless before.
   */
  record Tick() implements PaxosInput {}

  /** A message arrived, perhaps from a role of the same node. */
  record Received(NodeId from, PaxosMessage message) implements PaxosInput {}

  /** Everything up to {@link PaxosOutput.Persist} number {@code write} of this role is durable. */
  record Persisted(long write) implements PaxosInput {}

  /**
   * Try to have {@code value} chosen. Answered, perhaps much later, by {@link PaxosOutput.Decided}
   * with what was chosen, which may be another value. A proposer that is busy goes on with the
   * value it has; both callers get the same answer.
   */
  record Propose(Bytes value) implements PaxosInput {}
}
