package io.troupe.protocols.paxos.register;

import io.troupe.protocols.NodeId;

/** One thing that can happen to a role. A role ignores what does not concern it. */
public sealed interface RegisterInput {

  /**
   * Time has passed. This input is due whenever the role's {@code wakeAtNanos} is reached, and
   * harmless before.
   */
  record Tick() implements RegisterInput {}

  /** A message arrived, perhaps from a role of the same node. */
  record Received(NodeId from, RegisterMessage message) implements RegisterInput {}

  /**
   * Everything up to {@link RegisterOutput.Persist} number {@code write} of this role is durable.
   */
  record Persisted(long write) implements RegisterInput {}

  /**
   * Change a register. Answered once, perhaps much later, by {@link RegisterOutput.Finished}; never
   * if the proposer dies, which is {@link ChangeOutcome.Unknown} to its client.
   *
   * @param id the shell's name for the request: used once
   */
  record Request(long id, RegisterKey key, Change change) implements RegisterInput {}

  /**
   * Clear the tombstone of a deleted key away, if there is one and every acceptor can be reached.
   * Answered once by {@link RegisterOutput.Finished}: {@link ChangeOutcome.Committed} if all have
   * forgotten it, or if it holds a value again, which is then the state after.
   *
   * @param id the shell's name for the request: used once
   */
  record Collect(long id, RegisterKey key) implements RegisterInput {}
}
