package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;

/** One change of what a role must not forget. */
public sealed interface PaxosEvent {

  /** All that an acceptor remembers: it stands for every event before. */
  record Restated(AcceptorMembership standing, AcceptorState<Bytes> state) implements PaxosEvent {}

  /** An acceptor will accept nothing below {@code ballot}. */
  record Promised(Ballot ballot) implements PaxosEvent {}

  /** An acceptor accepted a proposal, and will accept nothing below its ballot. */
  record Accepted(Proposal<Bytes> proposal) implements PaxosEvent {}

  /**
   * A proposer may use rounds up to {@code upTo} in this life, and no later life will.
   *
   * @param incarnation of the life
   */
  record RoundsReserved(long incarnation, long upTo) implements PaxosEvent {}
}
