package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.paxos.PaxosEvent.Accepted;
import io.troupe.protocols.paxos.PaxosEvent.Promised;
import io.troupe.protocols.paxos.PaxosEvent.Restated;
import io.troupe.protocols.paxos.PaxosEvent.RoundsReserved;

/**
 * Holds what the roles of one node remember: the fold of their {@link PaxosEvent}s. Give the
 * journal's events to {@link #apply} to recover it. Acceptor and proposer may share a journal or
 * have one each. Not thread-safe.
 */
public final class PaxosMemory {
  private AcceptorMembership standing = AcceptorMembership.outside(0);
  private AcceptorState<Bytes> acceptor = AcceptorState.initial();
  private ReservedRounds rounds = ReservedRounds.NONE;

  /** Creates the memory of a node that never ran. */
  public PaxosMemory() {}

  /** Returns whether the acceptor is a member, and with which log. */
  public AcceptorMembership standing() {
    return standing;
  }

  public AcceptorState<Bytes> acceptor() {
    return acceptor;
  }

  public ReservedRounds rounds() {
    return rounds;
  }

  /**
   * Takes the step that {@code event} records.
   *
   * @throws IllegalStateException if it does not fit: the journal is damaged
   */
  public void apply(PaxosEvent event) {
    switch (event) {
      case Promised promised -> acceptor = acceptor.promising(promised.ballot());
      case Accepted accepted -> acceptor = acceptor.accepting(accepted.proposal());
      case RoundsReserved reserved -> rounds = rounds.then(reserved.incarnation(), reserved.upTo());
      case Restated restated -> onRestated(restated);
    }
  }

  @Override
  public String toString() {
    return acceptor + ", " + rounds;
  }

  private void onRestated(Restated event) {
    standing = event.standing();
    acceptor = event.state();
  }
}
