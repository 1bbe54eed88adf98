package io.troupe.protocols.paxos.register;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.Outbox;
import io.troupe.protocols.paxos.AcceptorMembership;
import io.troupe.protocols.paxos.AcceptorState;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.Joining;
import io.troupe.protocols.paxos.Proposal;
import io.troupe.protocols.paxos.register.RegisterMessage.Accept;
import io.troupe.protocols.paxos.register.RegisterMessage.Accepted;
import io.troupe.protocols.paxos.register.RegisterMessage.Erase;
import io.troupe.protocols.paxos.register.RegisterMessage.Erased;
import io.troupe.protocols.paxos.register.RegisterMessage.Introduce;
import io.troupe.protocols.paxos.register.RegisterMessage.Introduced;
import io.troupe.protocols.paxos.register.RegisterMessage.Prepare;
import io.troupe.protocols.paxos.register.RegisterMessage.Promise;
import io.troupe.protocols.paxos.register.RegisterMessage.Refused;
import io.troupe.protocols.paxos.register.RegisterMessage.Rejected;
import io.troupe.protocols.quorum.QuorumSystem;
import java.util.List;
import java.util.Optional;

/**
 * The acceptor of many registers: the rules of {@link io.troupe.protocols.paxos.Acceptor} for each
 * key (§2.2). Once it is {@link Joining joined}, it answers requests and does nothing by itself. No
 * answer leaves before what it says is durable.
 *
 * <p>It holds a bounded number of keys and bytes, and refuses what would be more; a tombstone in
 * place of a value always has room. Not thread-safe.
 */
public final class RegisterAcceptor {
  /** Bytes of keys and values in one message to an acceptor that has lost its memory, or a key. */
  private static final long PART_BYTES = 32 << 10;

  private final QuorumSystem quorums;
  private final RegisterSettings settings;
  private final RegisterMemory memory;
  private final Joining joining;
  private final Outbox<RegisterEvent, RegisterMessage, RegisterOutput> outbox =
      new Outbox<>(RegisterOutput.Persist::new, RegisterOutput.Send::new);

  private TakeOver takeOver = new TakeOver();
  private long wakeAtNanos;

  /**
   * Creates an acceptor in a new life.
   *
   * @param memory what it remembers: from now on its own
   * @param life larger than that of any earlier one, also on another disk
   * @throws IllegalStateException if the journal is of other members
   */
  public RegisterAcceptor(
      NodeId self,
      QuorumSystem quorums,
      RegisterSettings settings,
      RegisterMemory memory,
      long life,
      long nowNanos) {
    this.quorums = quorums;
    this.settings = settings;
    this.memory = memory;
    boolean hasPromised = memory.highest().isAbove(Ballot.NONE);
    this.joining = new Joining(self, quorums, memory.standing(), hasPromised, life);
    this.wakeAtNanos = nowNanos;
  }

  /** Takes one input; returns what the shell must do, in order. */
  public List<RegisterOutput> on(RegisterInput input, long nowNanos) {
    switch (input) {
      case RegisterInput.Received received -> onReceived(received, nowNanos);
      case RegisterInput.Persisted persisted -> onPersisted(persisted);
      case RegisterInput.Tick _ -> onTick(nowNanos);
      case RegisterInput.Request _, RegisterInput.Collect _ -> {}
    }
    return outbox.drain();
  }

  /** Returns when the next {@link RegisterInput.Tick} is due; {@link Long#MAX_VALUE} for never. */
  public long wakeAtNanos() {
    return joining.votes() ? Long.MAX_VALUE : wakeAtNanos;
  }

  /** Returns whether and why it does not vote yet. */
  public Joining joining() {
    return joining;
  }

  /**
   * Returns what the acceptor has promised and accepted, though perhaps not yet on disk. Callers
   * only look at it.
   */
  public RegisterMemory memory() {
    return memory;
  }

  private void persist(RegisterEvent event) {
    memory.apply(event);
    outbox.persist(event);
  }

  private void askWhoIsThere(long nowNanos) {
    if (memory.standing().log() == 0) {
      persistStanding(Ballot.NONE);
    }
    wakeAtNanos = nowNanos + settings.proposer().resendNanos();
    quorums.members().forEach(this::ask);
  }

  private void ask(NodeId member) {
    outbox.send(member, new Introduce(joining.question(), takeOver.reached(member)));
  }

  private void persistStanding(Ballot promised) {
    persist(new RegisterEvent.StandingChanged(joining.standing(), promised));
  }

  /** Writes the next part of what it takes over. With the last one it is a member again. */
  private void writeTakenOver() {
    takeOver.next().forEach(this::persist);
    if (!takeOver.isComplete()) {
      Ballot ballot = joining.ballot();
      joining.rejoin();
      persistStanding(ballot);
      takeOver = new TakeOver();
    }
  }

  private boolean hasRoomFor(RegisterKey key, RegisterState state) {
    if (!memory.holds(key)) {
      return memory.size() < settings.maxKeys()
          && memory.totalBytes() + RegisterMemory.sizeBytes(key, state) <= settings.maxTotalBytes();
    }
    long held =
        memory.of(key).lastAccepted().proposal().map(it -> it.value().sizeBytes()).orElse(0);
    long more = state.sizeBytes() - held;
    return more <= 0 || memory.totalBytes() + more <= settings.maxTotalBytes();
  }

  private void onTick(long nowNanos) {
    if (!joining.votes() && nowNanos >= wakeAtNanos) {
      askWhoIsThere(nowNanos);
    }
  }

  private void onReceived(RegisterInput.Received input, long nowNanos) {
    RegisterMessage message = input.message();
    if (joining.votes() || !(message instanceof RegisterMessage.OfKey)) {
      onMessage(input.from(), message, nowNanos);
    }
  }

  private void onPersisted(RegisterInput.Persisted input) {
    outbox.persisted(input.write());
    if (takeOver.isComplete() && outbox.isDurable()) {
      writeTakenOver();
    }
  }

  private void onMessage(NodeId from, RegisterMessage message, long nowNanos) {
    switch (message) {
      case Accept accept -> onAccept(from, accept);
      case Prepare prepare -> onPrepare(from, prepare);
      case Erase erase -> onErase(from, erase);
      case Introduce introduce -> onIntroduce(from, introduce, nowNanos);
      case Introduced introduced -> onIntroduced(from, introduced, nowNanos);
      case Accepted _, Promise _, Rejected _, Refused _, Erased _ -> {}
    }
  }

  private void onPrepare(NodeId from, Prepare message) {
    RegisterKey key = message.key();
    AcceptorState<RegisterState> state = memory.of(key);
    if (!state.mayPromise(message.ballot())) {
      reject(from, key, message.ballot());
    } else if (!memory.holds(key) && !hasRoomFor(key, RegisterState.EMPTY)) {
      outbox.send(from, new Refused(key, message.ballot()));
    } else {
      if (!memory.holds(key) || message.ballot().isAbove(state.promised())) {
        persist(new RegisterEvent.Promised(key, message.ballot()));
        tellWhoIsOverruled(key, state, message.ballot());
      }
      outbox.send(from, new Promise(key, message.ballot(), state.lastAccepted()));
    }
  }

  /**
   * Confirms once more what it has accepted before, even if it has promised a larger ballot since.
   * What it took over from another acceptor came without the promise.
   */
  private void onAccept(NodeId from, Accept message) {
    RegisterKey key = message.key();
    Proposal<RegisterState> proposal = message.proposal();
    AcceptorState<RegisterState> state = memory.of(key);
    if (state.lastAccepted().equals(proposal)) {
      if (message.next().isAbove(state.promised())) {
        persist(new RegisterEvent.Promised(key, message.next()));
      }
      outbox.send(from, new Accepted(key, proposal.ballot()));
    } else if (!state.mayAccept(proposal.ballot())) {
      reject(from, key, proposal.ballot());
    } else if (!hasRoomFor(key, proposal.value())) {
      outbox.send(from, new Refused(key, proposal.ballot()));
    } else {
      persist(new RegisterEvent.Accepted(key, proposal, message.next()));
      tellWhoIsOverruled(key, state, message.next());
      outbox.send(from, new Accepted(key, proposal.ballot()));
    }
  }

  /**
   * Tells a proposer that its promised, unused ballot is overruled. Otherwise it would make a
   * proposal that must fail, and might never learn whether it did.
   */
  private void tellWhoIsOverruled(
      RegisterKey key, AcceptorState<RegisterState> before, Ballot promised) {
    Ballot unused = before.promised();
    if (unused.isAbove(before.lastAccepted().ballot()) && !unused.node().equals(promised.node())) {
      boolean never = memory.neverAccepted(key, unused);
      outbox.send(unused.node(), new Rejected(key, unused, promised, never));
    }
  }

  private void reject(NodeId from, RegisterKey key, Ballot ballot) {
    Ballot promised = memory.of(key).promised();
    outbox.send(from, new Rejected(key, ballot, promised, memory.neverAccepted(key, ballot)));
  }

  /** To one that has lost its memory, the answer is a promise of its ballot for all keys. */
  private void onIntroduce(NodeId from, Introduce message, long nowNanos) {
    AcceptorMembership before = joining.standing();
    Ballot ballot = message.who().ballot();
    Introduction answer = joining.answer(from, message.who());
    boolean promises = joining.votes() && ballot.isAbove(memory.promisedForAll());
    boolean isNew = !joining.standing().equals(before);
    if (promises || isNew) {
      persistStanding(promises ? ballot : Ballot.NONE);
    }
    if (joining.asksAgain()) {
      askWhoIsThere(nowNanos);
    }
    outbox.send(from, new Introduced(answer, holdingsFor(message)));
  }

  private Optional<Holdings> holdingsFor(Introduce message) {
    if (!joining.votes()) {
      return Optional.empty();
    }
    return Optional.of(
        message.who().ballot().equals(Ballot.NONE)
            ? new Holdings(memory.highest(), message.after(), List.of(), false)
            : memory.after(message.after(), PART_BYTES));
  }

  private void onIntroduced(NodeId from, Introduced message, long nowNanos) {
    if (takeOver.isComplete()) {
      return;
    }
    AcceptorMembership before = joining.standing();
    Ballot asked = joining.ballot();
    joining.hear(from, message.who(), message.held().map(Holdings::highest));
    if (!joining.standing().equals(before)) {
      persistStanding(Ballot.NONE);
    }
    if (!joining.ballot().equals(asked)) {
      takeOver = new TakeOver();
    } else if (!asked.equals(Ballot.NONE) && message.who().ballot().equals(asked)) {
      message.held().ifPresent(held -> takeOver(from, held));
    }
    if (joining.asksAgain()) {
      askWhoIsThere(nowNanos);
    }
  }

  private void takeOver(NodeId from, Holdings held) {
    if (!takeOver.add(from, held)) {
      return;
    }
    if (!held.isLast()) {
      ask(from);
    } else if (joining.recalled(from)) {
      takeOver.complete(memory, joining);
      writeTakenOver();
    }
  }

  /** Forgets exactly this tombstone, and neither another state nor a later tombstone. */
  private void onErase(NodeId from, Erase message) {
    RegisterKey key = message.key();
    if (memory.of(key).lastAccepted().equals(tombstone(message))) {
      persist(new RegisterEvent.Erased(key));
    }
    outbox.send(from, new Erased(key, message.ballot()));
  }

  private static Proposal<RegisterState> tombstone(Erase message) {
    return new Proposal<>(message.ballot(), RegisterState.EMPTY);
  }
}
