package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.Outbox;
import io.troupe.protocols.paxos.PaxosMessage.Accept;
import io.troupe.protocols.paxos.PaxosMessage.Accepted;
import io.troupe.protocols.paxos.PaxosMessage.Chosen;
import io.troupe.protocols.paxos.PaxosMessage.Prepare;
import io.troupe.protocols.paxos.PaxosMessage.Promise;
import io.troupe.protocols.paxos.PaxosMessage.Rejected;
import io.troupe.protocols.paxos.PaxosOutput.Decided;
import io.troupe.protocols.paxos.PaxosOutput.PhaseChanged;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A proposer of one decision (§2.2). It tries until a value is chosen, and says which: its own, or
 * the one that it found. It asks all acceptors, not just enough of them (P17), and those that have
 * not answered again; a late answer to an earlier ballot counts for nothing (P2).
 *
 * <p>Once so many have rejected its ballot that no quorum is left, or one has and the others do not
 * answer, it gives the ballot up and waits a random time ({@link Backoff}).
 *
 * <p>Not thread-safe.
 */
public final class Proposer {
  private final SynodMembers synod;
  private final ProposerSettings settings;
  private final Backoff backoff;
  private final OwnBallots rounds;
  private final Outbox<PaxosEvent, PaxosMessage, PaxosOutput> outbox =
      new Outbox<>(PaxosOutput.Persist::new, PaxosOutput.Send::new);
  private Phase phase = Phase.IDLE;
  private Ballot ballot = Ballot.NONE;
  private Ballot seen = Ballot.NONE;
  private @Nullable Bytes wanted;
  private BallotPromises<Bytes> promises = new BallotPromises<>();
  private @Nullable Proposal<Bytes> proposal;
  private @Nullable Proposal<Bytes> chosen;
  private final Set<NodeId> accepted = new HashSet<>();
  private final Set<NodeId> rejected = new HashSet<>();
  private long wakeAtNanos = Long.MAX_VALUE;

  /**
   * Creates a proposer in a new life.
   *
   * @param reserved what it remembered: {@link PaxosMemory#rounds}
   * @param incarnation of this life: larger than that of any earlier one, even on another disk
   * @param random draws the pauses
   */
  public Proposer(
      NodeId self,
      SynodMembers synod,
      ProposerSettings settings,
      ReservedRounds reserved,
      long incarnation,
      RandomGenerator random) {
    this.synod = synod;
    this.settings = settings;
    this.backoff = new Backoff(settings.minBackoffNanos(), settings.maxBackoffNanos(), random);
    this.rounds =
        new OwnBallots(
            self,
            reserved,
            incarnation,
            settings.reservedRounds(),
            (life, upTo) -> outbox.persist(new PaxosEvent.RoundsReserved(life, upTo)));
  }

  /** Takes one input; returns what the shell must do, in order. */
  public List<PaxosOutput> on(PaxosInput input, long nowNanos) {
    switch (input) {
      case PaxosInput.Received received -> onMessage(received.from(), received.message(), nowNanos);
      case PaxosInput.Persisted persisted -> outbox.persisted(persisted.write());
      case PaxosInput.Tick _ -> onTick(nowNanos);
      case PaxosInput.Propose propose -> onPropose(propose, nowNanos);
    }
    return outbox.drain();
  }

  /** Returns when the next {@link PaxosInput.Tick} is due; {@link Long#MAX_VALUE} for never. */
  public long wakeAtNanos() {
    return wakeAtNanos;
  }

  public Phase phase() {
    return phase;
  }

  /** Returns the ballot of the latest attempt; {@link Ballot#NONE} before the first. */
  public Ballot ballot() {
    return ballot;
  }

  private void enter(Phase next, String why) {
    phase = next;
    outbox.emit(new PhaseChanged(next, ballot, why));
  }

  /** Phase 1(a): takes a new ballot and asks every acceptor for a promise. */
  private void prepare(String why, long nowNanos) {
    Optional<Ballot> next = rounds.next(seen);
    if (next.isEmpty()) {
      wakeAtNanos = Long.MAX_VALUE;
      enter(Phase.EXHAUSTED, "no ballot is above " + seen);
      outbox.emit(new PaxosOutput.Exhausted(seen));
      return;
    }
    ballot = next.get();
    promises = new BallotPromises<>();
    proposal = null;
    accepted.clear();
    rejected.clear();
    wakeAtNanos = nowNanos + settings.resendNanos();
    enter(Phase.PREPARING, why);
    ask();
  }

  /**
   * Phase 2(a): proposes the value of the highest proposal that was found, or else its own (P2c).
   */
  private void propose(long nowNanos) {
    Optional<Proposal<Bytes>> found = promises.highest().proposal();
    Bytes value =
        found
            .map(Proposal::value)
            .orElseGet(() -> Objects.requireNonNull(wanted, "no value was asked for"));
    proposal = new Proposal<>(ballot, value);
    rejected.clear();
    wakeAtNanos = nowNanos + settings.resendNanos();
    String why = found.map(it -> "goes on with " + it).orElse("free to propose its own value");
    enter(Phase.ACCEPTING, promises.count() + " promised: " + why);
    ask();
  }

  /** Sends the request of the phase to all acceptors that have not answered yet. */
  private void ask() {
    for (NodeId acceptor : synod.acceptors()) {
      if (phase == Phase.PREPARING && !promises.isFrom(acceptor)) {
        outbox.send(acceptor, new Prepare(ballot));
      } else if (phase == Phase.ACCEPTING && !accepted.contains(acceptor)) {
        outbox.send(
            acceptor, new Accept(Objects.requireNonNull(proposal, "nothing is proposed yet")));
      }
    }
  }

  private void backOff(String why, long nowNanos) {
    wakeAtNanos = nowNanos + backoff.nextNanos();
    enter(Phase.BACKING_OFF, why);
  }

  private void decide(Proposal<Bytes> decided, String why) {
    if (chosen != null) {
      if (!chosen.value().equals(decided.value())) {
        throw new IllegalStateException(
            "two different values were chosen: " + decided + " and " + chosen);
      }
      return;
    }
    chosen = decided;
    wakeAtNanos = Long.MAX_VALUE;
    enter(Phase.DECIDED, why);
    if (wanted != null) {
      outbox.emit(new Decided(decided));
    }
  }

  /** Returns whether too few acceptors are left that have not rejected the ballot. */
  private boolean isHopeless() {
    return phase == Phase.PREPARING
        ? synod.quorums().isPhase1Lost(rejected)
        : synod.quorums().isPhase2Lost(rejected);
  }

  private void onTick(long nowNanos) {
    if (nowNanos < wakeAtNanos) {
      return;
    }
    switch (phase) {
      case BACKING_OFF -> prepare("tries again", nowNanos);
      case PREPARING, ACCEPTING -> {
        if (rejected.isEmpty()) {
          wakeAtNanos = nowNanos + settings.resendNanos();
          if (outbox.isDurable()) {
            ask();
          }
        } else {
          backOff("some reject it, too few of the others answer", nowNanos);
        }
      }
      case IDLE, DECIDED, EXHAUSTED -> wakeAtNanos = Long.MAX_VALUE;
    }
  }

  private void onPropose(PaxosInput.Propose input, long nowNanos) {
    if (wanted == null) {
      wanted = input.value();
    }
    if (chosen != null) {
      outbox.emit(new Decided(chosen));
    } else if (phase == Phase.IDLE) {
      prepare("was asked to", nowNanos);
    } else if (phase == Phase.EXHAUSTED) {
      outbox.emit(new PaxosOutput.Exhausted(seen));
    }
  }

  private void onMessage(NodeId from, PaxosMessage message, long nowNanos) {
    switch (message) {
      case Promise promise -> onPromise(from, promise, nowNanos);
      case Accepted accepted -> onAccepted(from, accepted);
      case Rejected rejected -> onRejected(from, rejected, nowNanos);
      case Chosen told -> decide(told.proposal(), "is told by " + from);
      case Prepare _,
          Accept _,
          PaxosMessage.Inquire _,
          PaxosMessage.Introduce _,
          PaxosMessage.Introduced _ -> {}
    }
  }

  private void onPromise(NodeId from, Promise message, long nowNanos) {
    if (phase == Phase.PREPARING && isOfThisAttempt(from, message.ballot())) {
      promises.add(from, message.lastAccepted());
      rejected.remove(from);
      if (promises.isQuorumOf(synod.quorums())) {
        propose(nowNanos);
      }
    }
  }

  private void onAccepted(NodeId from, Accepted message) {
    if (phase == Phase.ACCEPTING && isOfThisAttempt(from, message.proposal().ballot())) {
      accepted.add(from);
      rejected.remove(from);
      if (synod.quorums().isPhase2Quorum(accepted)) {
        decide(message.proposal(), accepted.size() + " accepted");
        synod.learners().forEach(each -> outbox.send(each, new Chosen(message.proposal())));
      }
    }
  }

  private void onRejected(NodeId from, Rejected message, long nowNanos) {
    seen = Ballot.max(seen, message.promised());
    boolean waits = phase == Phase.PREPARING || phase == Phase.ACCEPTING;
    if (waits && isOfThisAttempt(from, message.ballot()) && !hasGranted(from)) {
      rejected.add(from);
      if (isHopeless()) {
        backOff("rejected by " + rejected.size() + " for " + message.promised(), nowNanos);
      }
    }
  }

  private boolean isOfThisAttempt(NodeId from, Ballot of) {
    return of.equals(ballot) && synod.acceptors().contains(from);
  }

  /**
   * Returns whether the sender has granted the request before. Then it has only rejected a
   * repetition, and what it granted still counts.
   */
  private boolean hasGranted(NodeId from) {
    return phase == Phase.ACCEPTING ? accepted.contains(from) : promises.isFrom(from);
  }
}
