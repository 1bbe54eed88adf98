package io.troupe.protocols.paxos;

import static io.troupe.protocols.paxos.PaxosRole.ACCEPTOR;
import static io.troupe.protocols.paxos.PaxosRole.LEARNER;
import static io.troupe.protocols.paxos.PaxosRole.PROPOSER;

import io.troupe.protocols.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * A message between nodes about one decision. Messages may be lost, repeated, reordered and delayed
 * without bound.
 */
public sealed interface PaxosMessage {
  /** Returns the roles of the receiving node that the message is meant for. */
  List<PaxosRole> receivers();

  /**
   * Phase 1(a), proposer to acceptor: promise not to accept anything below {@code ballot}, and say
   * what you have accepted.
   */
  record Prepare(Ballot ballot) implements PaxosMessage {
    @Override
    public List<PaxosRole> receivers() {
      return List.of(ACCEPTOR);
    }
  }

  /** Phase 1(b), acceptor to proposer: it promises; it has accepted {@code lastAccepted}. */
  record Promise(Ballot ballot, LastAccepted<Bytes> lastAccepted) implements PaxosMessage {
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
    public List<PaxosRole> receivers() {
      return List.of(PROPOSER);
    }
  }

  /** Phase 2(a), proposer to acceptor: accept this proposal. */
  record Accept(Proposal<Bytes> proposal) implements PaxosMessage {
    @Override
    public List<PaxosRole> receivers() {
      return List.of(ACCEPTOR);
    }
  }

  /** Phase 2(b), acceptor to the proposer and all learners: it has accepted this (§2.3). */
  record Accepted(Proposal<Bytes> proposal) implements PaxosMessage {
    @Override
    public List<PaxosRole> receivers() {
      return List.of(PROPOSER, LEARNER);
    }
  }

  /**
   * Acceptor to proposer (§2.5): {@code ballot} is given up, as {@code promised}, which is larger,
   * was promised to another.
   */
  record Rejected(Ballot ballot, Ballot promised) implements PaxosMessage {
    public Rejected {
      if (!promised.isAbove(ballot)) {
        throw new IllegalArgumentException(ballot + " rejected for " + promised);
      }
    }

    @Override
    public List<PaxosRole> receivers() {
      return List.of(PROPOSER);
    }
  }

  /** This proposal is chosen. Any node that knows it may tell others. */
  record Chosen(Proposal<Bytes> proposal) implements PaxosMessage {
    @Override
    public List<PaxosRole> receivers() {
      return List.of(PROPOSER, LEARNER);
    }
  }

  /** Learner to acceptors and learners (§2.3): say what you have accepted, or know to be chosen. */
  record Inquire() implements PaxosMessage {
    @Override
    public List<PaxosRole> receivers() {
      return List.of(ACCEPTOR, LEARNER);
    }
  }

  /** Acceptor to acceptors, before it votes: say who you are (see {@link Joining}). */
  record Introduce(Introduction who) implements PaxosMessage {
    @Override
    public List<PaxosRole> receivers() {
      return List.of(ACCEPTOR);
    }
  }

  /**
   * The answer to {@link Introduce}.
   *
   * @param state what the sender has promised and accepted, if it votes
   */
  record Introduced(Introduction who, Optional<AcceptorState<Bytes>> state)
      implements PaxosMessage {
    @Override
    public List<PaxosRole> receivers() {
      return List.of(ACCEPTOR);
    }
  }
}
