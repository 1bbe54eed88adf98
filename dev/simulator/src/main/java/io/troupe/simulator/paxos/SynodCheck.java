package io.troupe.simulator.paxos;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.protocols.paxos.Proposal;
import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Watches the decisions of a run from outside: I16, I21, I22, I23, I24, I25. Paxos Made Simple,
 * §2.1: only a value that has been proposed may be chosen, only a single value is chosen, and no
 * node learns that a value is chosen unless it is.
 */
final class SynodCheck {
  private static final class Decision {
    final Set<Bytes> wanted = new HashSet<>();
    final Set<Proposal<Bytes>> proposed = new LinkedHashSet<>();
    @Nullable Proposal<Bytes> chosen;
  }

  private final QuorumSystem quorums;
  private final Coverage coverage;
  private final BallotCheck<Integer, Bytes> ballots = new BallotCheck<>();
  private final Map<Integer, Decision> decisions = new HashMap<>();

  SynodCheck(QuorumSystem quorums, Coverage coverage) {
    this.quorums = quorums;
    this.coverage = coverage;
  }

  private Decision of(int number) {
    return decisions.computeIfAbsent(number, any -> new Decision());
  }

  /** Returns whether anybody asked for that decision. */
  boolean isWanted(int number) {
    return !of(number).wanted.isEmpty();
  }

  void wanted(int number, Bytes value) {
    of(number).wanted.add(value);
  }

  void started(NodeId node) {
    ballots.started(node);
  }

  void writing(NodeId node, SynodEvent event) {
    promisedBy(event.event())
        .ifPresent(ballot -> ballots.writing(node, event.decision(), ballot, ballot, event));
  }

  void durable(NodeId node, SynodEvent event) {
    promisedBy(event.event())
        .ifPresent(ballot -> ballots.durable(node, event.decision(), ballot, ballot, event));
    acceptedBy(event.event()).ifPresent(it -> accepted(node, event.decision(), it));
  }

  private static Optional<Ballot> promisedBy(PaxosEvent event) {
    if (event instanceof PaxosEvent.Promised promised) {
      return Optional.of(promised.ballot());
    }
    if (event instanceof PaxosEvent.Restated restated) {
      return Optional.of(restated.state().promised()).filter(it -> !it.equals(Ballot.NONE));
    }
    return acceptedBy(event).map(Proposal::ballot);
  }

  private static Optional<Proposal<Bytes>> acceptedBy(PaxosEvent event) {
    if (event instanceof PaxosEvent.Accepted accepted) {
      return Optional.of(accepted.proposal());
    }
    return event instanceof PaxosEvent.Restated restated
        ? restated.state().lastAccepted().proposal()
        : Optional.empty();
  }

  /** I22: one value is chosen, and it was proposed. */
  private void accepted(NodeId node, int number, Proposal<Bytes> proposal) {
    if (!quorums.isPhase2Quorum(ballots.accepted(node, number, proposal.ballot()))) {
      return;
    }
    Decision decision = of(number);
    if (!decision.wanted.contains(proposal.value())) {
      throw new InvariantViolation("I22", proposal + " is chosen, which nobody proposed");
    }
    Proposal<Bytes> before = decision.chosen;
    if (before == null) {
      coverage.count("CHOSEN", 1);
      decision.chosen = proposal;
      decision.proposed.forEach(each -> refuseIfOther(number, proposal, each));
      return;
    }
    if (!before.value().equals(proposal.value())) {
      throw new InvariantViolation(
          "I22", "decision " + number + ": " + proposal + " is chosen after " + before);
    }
    if (!before.ballot().equals(proposal.ballot())) {
      coverage.count("CHOSEN_AGAIN", 1);
    }
  }

  /** I25: whatever is proposed above a ballot in which a value was chosen is that value (P2b). */
  private static void refuseIfOther(int number, Proposal<Bytes> chosen, Proposal<Bytes> proposed) {
    if (proposed.ballot().isAbove(chosen.ballot()) && !proposed.value().equals(chosen.value())) {
      throw new InvariantViolation(
          "I25", "decision " + number + ": " + proposed + " proposed, chosen " + chosen);
    }
  }

  void sending(NodeId from, SynodMessage sent) {
    int number = sent.decision();
    switch (sent.message()) {
      case PaxosMessage.Prepare prepare -> ballots.sendsPrepare(from, prepare.ballot());
      case PaxosMessage.Promise promise ->
          ballots.sendsPromise(from, number, promise.ballot(), sent);
      case PaxosMessage.Accept(Proposal<Bytes> proposal) -> {
        ballots.sendsAccept(from, number, proposal.ballot(), proposal.value(), sent);
        Decision decision = of(number);
        decision.proposed.add(proposal);
        if (decision.chosen != null) {
          refuseIfOther(number, decision.chosen, proposal);
        }
      }
      case PaxosMessage.Accepted(Proposal<Bytes> proposal) ->
          ballots.sendsAccepted(from, number, proposal.ballot(), sent);
      case PaxosMessage.Rejected _,
          PaxosMessage.Chosen _,
          PaxosMessage.Inquire _,
          PaxosMessage.Introduce _,
          PaxosMessage.Introduced _ -> {}
    }
  }

  /** I21: checks a node's claim that a value is chosen. */
  void reported(NodeId node, int number, Proposal<Bytes> reported) {
    Proposal<Bytes> chosen = of(number).chosen;
    if (chosen == null || !chosen.value().equals(reported.value())) {
      throw new InvariantViolation(
          "I21", node + " reports " + reported + " for decision " + number + ", chosen: " + chosen);
    }
  }
}
