package io.troupe.demo.propose;

import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.PaxosItem;
import io.troupe.demo.recording.MessageText;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.RecordedEvent.Tone;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.protocols.paxos.PaxosOutput;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.Phase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records what the roles of a synod send and do. */
final class PaxosRecorder extends EventRecorder {
  private final Map<NodeId, KnownNode> nodes = new TreeMap<>();
  private final Runnable onAcceptance;

  /**
   * @param onAcceptance is called whenever an acceptor has accepted something
   */
  PaxosRecorder(Runnable onAcceptance) {
    this.onAcceptance = onAcceptance;
  }

  KnownNode node(NodeId node) {
    return nodes.computeIfAbsent(node, any -> new KnownNode());
  }

  /** Returns a node whose proposer waits for its proposal to be accepted. */
  Optional<NodeId> proposing() {
    return nodes.keySet().stream()
        .filter(node -> node(node).phase() == Phase.ACCEPTING)
        .findFirst();
  }

  @Override
  MessageText text(NodeId from, NodeId to, Item item) {
    if (item instanceof PaxosItem paxos) {
      return PaxosMessageText.of(paxos.message(), from, to, node(from), node(to));
    }
    throw new IllegalStateException("a synod does not send this: " + item);
  }

  @Override
  public void stepped(NodeId node, PaxosRole role, PaxosInput input, List<PaxosOutput> outputs) {
    if (role == PaxosRole.PROPOSER) {
      node(node).propose(input);
    }
    if (input instanceof PaxosInput.Received received) {
      node(node).receive(received.from(), received.message());
    }
    outputs.forEach(new Outputs(node, role, input)::record);
  }

  /** Records the outputs of one step. Messages are recorded when the network has them. */
  private final class Outputs {
    private final NodeId node;
    private final PaxosRole role;
    private final PaxosInput input;
    private final KnownNode known;

    private Outputs(NodeId node, PaxosRole role, PaxosInput input) {
      this.node = node;
      this.role = role;
      this.input = input;
      this.known = node(node);
    }

    void record(PaxosOutput output) {
      switch (output) {
        case PaxosOutput.Persist persist -> onPersist(persist);
        case PaxosOutput.Send send -> onSend(send);
        case PaxosOutput.Decided decided -> onDecided(decided);
        case PaxosOutput.PhaseChanged changed -> onPhaseChanged(changed);
        case PaxosOutput.Exhausted _ -> {} // the change of phase says it
      }
    }

    private void recordEvent(PaxosEvent event) {
      switch (event) {
        case PaxosEvent.Promised promised -> onPromised(promised);
        case PaxosEvent.Accepted accepted -> onAccepted(accepted);
        case PaxosEvent.RoundsReserved reserved -> onRoundsReserved(reserved);
        case PaxosEvent.Restated _ -> {} // it repeats what was recorded
      }
    }

    private void onPersist(PaxosOutput.Persist output) {
      for (PaxosEvent event : output.events()) {
        recordEvent(event);
        known.persist(event);
      }
    }

    private void onPromised(PaxosEvent.Promised event) {
      Ballot promised = known.journal().acceptor().promised();
      acted(
          node,
          Tone.PLAIN,
          "promises " + PaxosMessageText.of(event.ballot()),
          promised.equals(Ballot.NONE)
              ? "it has promised nothing yet"
              : "above " + PaxosMessageText.of(promised) + ", which it has promised");
    }

    private void onAccepted(PaxosEvent.Accepted event) {
      acted(
          node,
          Tone.PLAIN,
          "accepts " + PaxosMessageText.of(event.proposal()),
          "it has promised "
              + PaxosMessageText.of(known.journal().acceptor().promised())
              + ", nothing above");
      onAcceptance.run();
    }

    private void onRoundsReserved(PaxosEvent.RoundsReserved event) {
      acted(
          node,
          Tone.PLAIN,
          "reserves round " + event.upTo(),
          "durable before it is used, so no later life uses it again");
    }

    /** Records a rejection by the node itself: it does not cross the network. */
    private void onSend(PaxosOutput.Send output) {
      if (output.to().equals(node) && output.message() instanceof PaxosMessage.Rejected rejected) {
        acted(
            node,
            Tone.BAD,
            "rejects its own " + PaxosMessageText.of(rejected.ballot()),
            "it has promised " + PaxosMessageText.of(rejected.promised()));
      }
    }

    private void onDecided(PaxosOutput.Decided output) {
      if (role == PaxosRole.LEARNER) {
        Bytes value = output.chosen().value();
        known.learn(value);
        acted(node, Tone.GOOD, "learns " + PaxosMessageText.of(value), source(output));
      }
    }

    private String source(PaxosOutput.Decided output) {
      return input instanceof PaxosInput.Received received
              && received.message() instanceof PaxosMessage.Chosen
          ? received.from() + " says so"
          : "a quorum has accepted " + PaxosMessageText.of(output.chosen().ballot());
    }

    private void onPhaseChanged(PaxosOutput.PhaseChanged change) {
      boolean idle = known.phase() == Phase.IDLE;
      known.changePhase(change);
      String ballot = PaxosMessageText.of(change.ballot());
      switch (change.phase()) {
        case PREPARING -> roleChanged(node, RoleLevel.TRIES, "prepares " + ballot, change.why());
        case ACCEPTING -> becomesProposing(ballot);
        case BACKING_OFF -> roleChanged(node, RoleLevel.FOLLOWS, "backs off", readable(change));
        case DECIDED -> {
          if (!idle) {
            roleChanged(node, RoleLevel.FOLLOWS, "is done", change.why());
          }
        }
        case EXHAUSTED -> roleChanged(node, RoleLevel.FOLLOWS, "gives up", change.why());
        case IDLE -> {}
      }
    }

    private void becomesProposing(String ballot) {
      Bytes value =
          known
              .highestAccepted()
              .map(it -> it.value())
              .or(known::wanted)
              .orElseThrow(() -> new IllegalStateException("nobody has asked for a value"));
      String why =
          known
              .highestAccepted()
              .map(
                  it -> "it must go on with " + PaxosMessageText.of(it) + ", the highest they know")
              .orElse("they have accepted nothing, so it is free to propose its own");
      roleChanged(
          node,
          RoleLevel.LEADS,
          "proposes " + PaxosMessageText.of(value) + " under " + ballot,
          known.promises() + " promised; " + why);
    }

    /** Returns the reason, with ballots written as everywhere here. */
    private String readable(PaxosOutput.PhaseChanged change) {
      return change.why().replaceAll("#\\d+", "");
    }
  }
}
