package io.troupe.protocols.paxos.register;

import io.troupe.protocols.paxos.AcceptorMembership;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.Proposal;

/** One change of what a role must not forget. */
public sealed interface RegisterEvent {

  /** An acceptor will accept nothing below {@code ballot} for this key. */
  record Promised(RegisterKey key, Ballot ballot) implements RegisterEvent {}

  /**
   * An acceptor accepted a state, and will accept nothing below {@code promised} for this key.
   *
   * @param promised at least the proposal's ballot
   */
  record Accepted(RegisterKey key, Proposal<RegisterState> proposal, Ballot promised)
      implements RegisterEvent {}

  /** An acceptor forgot a key; its floor is at least what it had promised for it. */
  record Erased(RegisterKey key) implements RegisterEvent {}

  /** The floor of an acceptor: only a compacted journal states it, see {@link RegisterMemory}. */
  record FloorRaised(Ballot floor) implements RegisterEvent {}

  /**
   * An acceptor became a member, or knows a newer log of one (see {@link
   * io.troupe.protocols.paxos.Joining}).
   *
   * @param promised it will accept nothing below for any key
   */
  record StandingChanged(AcceptorMembership standing, Ballot promised) implements RegisterEvent {}

  /** A proposer may use rounds up to {@code upTo} in this life, and no later life will. */
  record RoundsReserved(long incarnation, long upTo) implements RegisterEvent {}
}
