package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.Outbox;
import io.troupe.protocols.paxos.PaxosMessage.Accept;
import io.troupe.protocols.paxos.PaxosMessage.Accepted;
import io.troupe.protocols.paxos.PaxosMessage.Inquire;
import io.troupe.protocols.paxos.PaxosMessage.Introduce;
import io.troupe.protocols.paxos.PaxosMessage.Introduced;
import io.troupe.protocols.paxos.PaxosMessage.Prepare;
import io.troupe.protocols.paxos.PaxosMessage.Promise;
import io.troupe.protocols.paxos.PaxosMessage.Rejected;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The acceptor of one decision (§2.2): the memory of Paxos. Once it is {@link Joining joined}, it
 * answers requests and does nothing by itself. No answer leaves before what it says is durable.
 *
 * <p>It trusts proposers to propose one value under a ballot, and throws if that does not hold. Not
 * thread-safe.
 */
public final class Acceptor {
  /** After so many events the journal is told all once more, so that it can delete the rest. */
  static final int RESTATED_AFTER = 100;

  private final SynodMembers synod;
  private final ProposerSettings settings;
  private final Joining joining;
  private final Outbox<PaxosEvent, PaxosMessage, PaxosOutput> outbox =
      new Outbox<>(PaxosOutput.Persist::new, PaxosOutput.Send::new);
  private AcceptorState<Bytes> state;
  private LastAccepted<Bytes> latestOfOthers = LastAccepted.nothing();
  private long wakeAtNanos;
  private boolean isNamed;
  private int events;

  /**
   * Creates an acceptor in a new life.
   *
   * @param memory what it remembered
   * @param life larger than that of any earlier one, also on another disk
   * @throws IllegalStateException if the journal is of other members
   */
  public Acceptor(
      NodeId self,
      SynodMembers synod,
      ProposerSettings settings,
      PaxosMemory memory,
      long life,
      long nowNanos) {
    this.synod = synod;
    this.settings = settings;
    boolean hasPromised = memory.acceptor().promised().isAbove(Ballot.NONE);
    this.joining = new Joining(self, synod.quorums(), memory.standing(), hasPromised, life);
    this.state = memory.acceptor();
    this.isNamed = memory.standing().log() > 0;
    this.wakeAtNanos = nowNanos;
  }

  /** Takes one input; returns what the shell must do, in order. */
  public List<PaxosOutput> on(PaxosInput input, long nowNanos) {
    switch (input) {
      case PaxosInput.Received received -> onReceived(received, nowNanos);
      case PaxosInput.Persisted persisted -> outbox.persisted(persisted.write());
      case PaxosInput.Tick _ -> onTick(nowNanos);
      case PaxosInput.Propose _ -> {}
    }
    return outbox.drain();
  }

  /** Returns when the next {@link PaxosInput.Tick} is due; {@link Long#MAX_VALUE} for never. */
  public long wakeAtNanos() {
    return joining.votes() ? Long.MAX_VALUE : wakeAtNanos;
  }

  /** Returns whether and why it does not vote yet. */
  public Joining joining() {
    return joining;
  }

  /** Returns what the acceptor has promised and accepted, though perhaps not yet on disk. */
  public AcceptorState<Bytes> state() {
    return state;
  }

  /** Writes {@code event}, which the state contains already, or all once more. */
  private void persist(PaxosEvent event) {
    events++;
    if (events % RESTATED_AFTER == 0) {
      restate();
    } else {
      outbox.persist(event);
    }
  }

  private void restate() {
    outbox.persist(new PaxosEvent.Restated(joining.standing(), state));
  }

  private void askWhoIsThere(long nowNanos) {
    if (!isNamed) {
      isNamed = true;
      restate();
    }
    wakeAtNanos = nowNanos + settings.resendNanos();
    synod.acceptors().forEach(each -> outbox.send(each, new Introduce(joining.question())));
  }

  private void onTick(long nowNanos) {
    if (!joining.votes() && nowNanos >= wakeAtNanos) {
      askWhoIsThere(nowNanos);
    }
  }

  private void onReceived(PaxosInput.Received input, long nowNanos) {
    PaxosMessage message = input.message();
    if (joining.votes() || message instanceof Introduce || message instanceof Introduced) {
      onMessage(input.from(), message, nowNanos);
    }
  }

  private void onMessage(NodeId from, PaxosMessage message, long nowNanos) {
    switch (message) {
      case Prepare prepare -> onPrepare(from, prepare);
      case Accept accept -> onAccept(from, accept);
      case Inquire _ ->
          state.lastAccepted().proposal().ifPresent(it -> outbox.send(from, new Accepted(it)));
      case Introduce introduce -> onIntroduce(from, introduce, nowNanos);
      case Introduced introduced -> onIntroduced(from, introduced, nowNanos);
      case Promise _, Accepted _, Rejected _, PaxosMessage.Chosen _ -> {}
    }
  }

  /** Phase 1(b). */
  private void onPrepare(NodeId from, Prepare message) {
    Ballot ballot = message.ballot();
    if (!state.mayPromise(ballot)) {
      reject(from, ballot);
      return;
    }
    if (ballot.isAbove(state.promised())) {
      state = state.promising(ballot);
      persist(new PaxosEvent.Promised(ballot));
    }
    outbox.send(from, new Promise(ballot, state.lastAccepted()));
  }

  /** Phase 2(b). To accept is also to promise (P3). */
  private void onAccept(NodeId from, Accept message) {
    Proposal<Bytes> proposal = message.proposal();
    if (!state.mayAccept(proposal.ballot())) {
      reject(from, proposal.ballot());
      return;
    }
    boolean again = state.lastAccepted().equals(proposal);
    state = state.accepting(proposal);
    if (!again) {
      persist(new PaxosEvent.Accepted(proposal));
    }
    SortedSet<NodeId> all = new TreeSet<>(synod.learners());
    all.add(from);
    all.forEach(each -> outbox.send(each, new Accepted(proposal)));
  }

  /** To one that has lost its memory, the answer is a promise of its ballot. */
  private void onIntroduce(NodeId from, Introduce message, long nowNanos) {
    AcceptorMembership before = joining.standing();
    Introduction answer = joining.answer(from, message.who());
    boolean promises = joining.votes() && message.who().ballot().isAbove(state.promised());
    if (promises) {
      state = state.promising(message.who().ballot());
    }
    boolean isNew = !joining.standing().equals(before);
    if (promises || isNew) {
      restate();
    }
    if (joining.asksAgain()) {
      askWhoIsThere(nowNanos);
    }
    outbox.send(from, new Introduced(answer, Optional.of(state).filter(shown -> joining.votes())));
  }

  private void onIntroduced(NodeId from, Introduced message, long nowNanos) {
    AcceptorMembership before = joining.standing();
    Ballot asked = joining.ballot();
    joining.hear(from, message.who(), message.state().map(AcceptorState::promised));
    if (!joining.ballot().equals(asked)) {
      latestOfOthers = LastAccepted.nothing();
    } else if (!asked.equals(Ballot.NONE) && message.who().ballot().equals(asked)) {
      message.state().ifPresent(theirs -> takeOver(from, theirs.lastAccepted()));
    }
    if (!joining.standing().equals(before)) {
      restate();
    }
    if (joining.asksAgain()) {
      askWhoIsThere(nowNanos);
    }
  }

  private void takeOver(NodeId from, LastAccepted<Bytes> theirs) {
    if (theirs.ballot().isAbove(latestOfOthers.ballot())) {
      latestOfOthers = theirs;
    }
    if (joining.recalled(from)) {
      state = joining.takenOver(latestOfOthers);
      joining.rejoin();
    }
  }

  private void reject(NodeId from, Ballot ballot) {
    outbox.send(from, new Rejected(ballot, state.promised()));
  }
}
