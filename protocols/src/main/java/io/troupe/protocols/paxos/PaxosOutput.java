package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.Outbox;
import java.util.List;

/**
 * One thing that the shell of a role must do, in the order given. Whatever an output promises is
 * already durable when the role emits it: see {@link Outbox}.
 */
public sealed interface PaxosOutput {

  /**
   * Append these events to the role's journal, all or nothing and after all earlier writes; when
   * they are durable, give {@link PaxosInput.Persisted} with this number. Writes need not be waited
   * for: the next one may be handed over before.
   *
   * @param write counts 1, 2, 3 ... in each life of the role
   */
  record Persist(long write, List<PaxosEvent> events) implements PaxosOutput {
    public Persist {
      events = List.copyOf(events);
    }
  }

  /** Send a message, perhaps to a role of the same node. It may get lost. */
  record Send(NodeId to, PaxosMessage message) implements PaxosOutput {}

  /**
   * The value of this proposal is chosen, for ever: tell those who wait. A proposer says so once
   * for each time it was asked after it knew, a learner once.
   */
  record Decided(Proposal<Bytes> chosen) implements PaxosOutput {}

  /**
   * A proposer entered another phase. Only people and tests need to know.
   *
   * @param ballot of the attempt; {@link Ballot#NONE} before the first
   * @param why a phrase for a log line
   */
  record PhaseChanged(Phase phase, Ballot ballot, String why) implements PaxosOutput {}

  /**
   * No ballot is above {@code seen} any more, so this proposer has stopped. That takes 2^62 rounds,
   * or a node that lies.
   */
  record Exhausted(Ballot seen) implements PaxosOutput {}
}
