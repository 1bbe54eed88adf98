package io.troupe.protocols.paxos;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.Outbox;
import io.troupe.protocols.paxos.PaxosMessage.Accepted;
import io.troupe.protocols.paxos.PaxosMessage.Chosen;
import io.troupe.protocols.paxos.PaxosMessage.Inquire;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A learner of one decision (§2.3): finds out "that a proposal has been accepted by a majority of
 * acceptors". Only votes for one and the same ballot count together (P10), and each acceptor counts
 * once for it (P9). It remembers nothing on disk: after a restart it asks.
 *
 * <p>As long as it knows nothing, it asks everybody from time to time. If no proposer brings the
 * decision to an end, that may be for ever: "to find out whether a value is chosen, have a proposer
 * issue a proposal" (§2.3).
 *
 * <p>Remembers one vote for each acceptor. Not thread-safe.
 */
public final class Learner {
  private final NodeId self;
  private final SynodMembers synod;
  private final ProposerSettings settings;
  private final Outbox<PaxosEvent, PaxosMessage, PaxosOutput> outbox =
      new Outbox<>(PaxosOutput.Persist::new, PaxosOutput.Send::new);
  private final Map<NodeId, Proposal<Bytes>> votes = new HashMap<>();
  private @Nullable Proposal<Bytes> chosen;
  private long wakeAtNanos;

  /** Creates a learner that knows nothing yet. */
  public Learner(NodeId self, SynodMembers synod, ProposerSettings settings, long nowNanos) {
    this.self = self;
    this.synod = synod;
    this.settings = settings;
    this.wakeAtNanos = nowNanos + settings.resendNanos();
  }

  /** Takes one input; returns what the shell must do, in order. */
  public List<PaxosOutput> on(PaxosInput input, long nowNanos) {
    switch (input) {
      case PaxosInput.Received received -> onMessage(received.from(), received.message());
      case PaxosInput.Persisted persisted -> outbox.persisted(persisted.write());
      case PaxosInput.Tick _ -> onTick(nowNanos);
      case PaxosInput.Propose _ -> {}
    }
    return outbox.drain();
  }

  /** Returns when the next {@link PaxosInput.Tick} is due; {@link Long#MAX_VALUE} for never. */
  public long wakeAtNanos() {
    return wakeAtNanos;
  }

  /** Returns the chosen proposal, if this role knows it. */
  public Optional<Proposal<Bytes>> chosen() {
    return Optional.ofNullable(chosen);
  }

  private void learn(Proposal<Bytes> proposal) {
    if (chosen == null) {
      chosen = proposal;
      votes.clear();
      wakeAtNanos = Long.MAX_VALUE;
      outbox.emit(new PaxosOutput.Decided(proposal));
    } else if (!chosen.value().equals(proposal.value())) {
      throw new IllegalStateException(
          self
              + " learned "
              + proposal
              + ", but had already learned the different value "
              + chosen);
    }
  }

  private void onTick(long nowNanos) {
    if (nowNanos >= wakeAtNanos && chosen == null) {
      wakeAtNanos = nowNanos + settings.resendNanos();
      Set<NodeId> all = new HashSet<>(synod.acceptors());
      all.addAll(synod.learners());
      all.stream().sorted().forEach(each -> outbox.send(each, new Inquire()));
    }
  }

  private void onMessage(NodeId from, PaxosMessage message) {
    switch (message) {
      case Accepted accepted -> onAccepted(from, accepted);
      case Chosen told -> learn(told.proposal());
      case Inquire _ -> onInquire(from);
      case PaxosMessage.Prepare _,
          PaxosMessage.Promise _,
          PaxosMessage.Accept _,
          PaxosMessage.Rejected _,
          PaxosMessage.Introduce _,
          PaxosMessage.Introduced _ -> {}
    }
  }

  private void onAccepted(NodeId from, Accepted message) {
    if (chosen == null && synod.acceptors().contains(from)) {
      Proposal<Bytes> vote = message.proposal();
      votes.merge(from, vote, Learner::later);
      if (synod.quorums().isPhase2Quorum(votersFor(vote.ballot()))) {
        learn(vote);
      }
    }
  }

  private void onInquire(NodeId from) {
    if (!from.equals(self) && chosen != null) {
      outbox.send(from, new Chosen(chosen));
    }
  }

  private static Proposal<Bytes> later(Proposal<Bytes> one, Proposal<Bytes> other) {
    return one.ballot().isAtLeast(other.ballot()) ? one : other;
  }

  private Set<NodeId> votersFor(Ballot ballot) {
    Set<NodeId> voters = new HashSet<>();
    votes.forEach((voter, vote) -> {
      if (vote.ballot().equals(ballot)) {
        voters.add(voter);
      }
    });
    return voters;
  }
}
