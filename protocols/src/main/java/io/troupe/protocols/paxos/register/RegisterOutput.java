package io.troupe.protocols.paxos.register;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Ballot;
import java.util.List;

/**
 * One thing that the shell of a role must do, in the order given. Whatever an output promises is
 * already durable when the role emits it: see {@link io.troupe.protocols.Outbox}.
 */
public sealed interface RegisterOutput {

  /**
   * Append these events to the role's journal, all or nothing and after all earlier writes; when
   * they are durable, give {@link RegisterInput.Persisted} with this number. Writes need not be
   * waited for: the next one may be handed over before.
   *
   * @param write counts 1, 2, 3 ... in each life of the role
   */
  record Persist(long write, List<RegisterEvent> events) implements RegisterOutput {
    public Persist {
      events = List.copyOf(events);
    }
  }

  /** Send a message, perhaps to a role of the same node. It may get lost. */
  record Send(NodeId to, RegisterMessage message) implements RegisterOutput {}

  /** Tell the client of request {@code id} the outcome. */
  record Finished(long id, RegisterKey key, ChangeOutcome outcome) implements RegisterOutput {}

  /**
   * The work on a key entered another phase. Only people and tests need to know.
   *
   * @param ballot of the attempt; {@link Ballot#NONE} before the first
   * @param why a phrase for a log line
   */
  record PhaseChanged(RegisterKey key, RegisterPhase phase, Ballot ballot, String why)
      implements RegisterOutput {}
}
