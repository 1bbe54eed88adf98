package io.troupe.protocols.paxos.register;

import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.LastAccepted;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.Proposal;
import java.util.Optional;

/**
 * A message between proposers and acceptors of registers. Messages may be lost, repeated, reordered
 * and delayed without bound.
 */
public sealed interface RegisterMessage {
  /** Returns the role of the receiving node that the message is meant for. */
  PaxosRole receiver();

  /** A message about one key. */
  sealed interface OfKey extends RegisterMessage {
    RegisterKey key();
  }

  /** Phase 1(a): promise not to accept anything below {@code ballot}, and say what you hold. */
  record Prepare(RegisterKey key, Ballot ballot) implements OfKey {
    @Override
    public PaxosRole receiver() {
      return PaxosRole.ACCEPTOR;
    }
  }

  /** Phase 1(b): it promises; it has accepted {@code lastAccepted}. */
  record Promise(RegisterKey key, Ballot ballot, LastAccepted<RegisterState> lastAccepted)
      implements OfKey {
    public Promise {
      if (lastAccepted.ballot().isAbove(ballot)) {
        throw new IllegalArgumentException(
            "invalid promise of "
                + ballot
                + ": the acceptor has accepted the higher "
                + lastAccepted);
      }
    }

    @Override
    public PaxosRole receiver() {
      return PaxosRole.PROPOSER;
    }
  }

  /**
   * Phase 2(a): accept this state, and promise {@code next} with it (§2.2.1, "one-round trip
   * optimization"): the proposer that has such promises of a quorum need not prepare for its next
   * change of this key.
   *
   * @param next at least the proposal's ballot; equal to it if nothing more is to be promised
   */
  record Accept(RegisterKey key, Proposal<RegisterState> proposal, Ballot next) implements OfKey {
    public Accept {
      if (!next.isAtLeast(proposal.ballot())) {
        throw new IllegalArgumentException(
            "invalid request to accept " + proposal + ": the next ballot " + next + " is lower");
      }
    }

    @Override
    public PaxosRole receiver() {
      return PaxosRole.ACCEPTOR;
    }
  }

  /** Phase 2(b): it has accepted the state under {@code ballot}. */
  record Accepted(RegisterKey key, Ballot ballot) implements OfKey {
    @Override
    public PaxosRole receiver() {
      return PaxosRole.PROPOSER;
    }
  }

  /**
   * {@code ballot} is given up, as {@code promised}, which is larger, binds the acceptor: the
   * answer to a request, and also told unasked to whoever was promised {@code ballot} and has not
   * used it.
   *
   * @param neverAccepted whether the acceptor is certain that it never accepted anything under
   *     {@code ballot}; nor will it, then
   */
  record Rejected(RegisterKey key, Ballot ballot, Ballot promised, boolean neverAccepted)
      implements OfKey {
    public Rejected {
      if (!promised.isAbove(ballot)) {
        throw new IllegalArgumentException(ballot + " rejected for " + promised);
      }
    }

    @Override
    public PaxosRole receiver() {
      return PaxosRole.PROPOSER;
    }
  }

  /** The acceptor has no room: it neither promises nor accepts {@code ballot}. */
  record Refused(RegisterKey key, Ballot ballot) implements OfKey {
    @Override
    public PaxosRole receiver() {
      return PaxosRole.PROPOSER;
    }
  }

  /** Forget the tombstone that you accepted under {@code ballot}: every acceptor has it. */
  record Erase(RegisterKey key, Ballot ballot) implements OfKey {
    @Override
    public PaxosRole receiver() {
      return PaxosRole.ACCEPTOR;
    }
  }

  /** It does not hold that tombstone, or not any more. */
  record Erased(RegisterKey key, Ballot ballot) implements OfKey {
    @Override
    public PaxosRole receiver() {
      return PaxosRole.PROPOSER;
    }
  }

  /**
   * Acceptor to acceptors, before it votes: say who you are (see {@link
   * io.troupe.protocols.paxos.Joining}).
   *
   * @param after the last key that it got; it asks for those that follow
   */
  record Introduce(Introduction who, Optional<RegisterKey> after) implements RegisterMessage {
    @Override
    public PaxosRole receiver() {
      return PaxosRole.ACCEPTOR;
    }
  }

  /**
   * The answer to {@link Introduce}.
   *
   * @param held what the sender has promised and accepted, if it votes
   */
  record Introduced(Introduction who, Optional<Holdings> held) implements RegisterMessage {
    @Override
    public PaxosRole receiver() {
      return PaxosRole.ACCEPTOR;
    }
  }
}
