package io.troupe.demo.propose;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.demo.recording.MessageText;
import io.troupe.demo.recording.MessageText.Weight;
import io.troupe.demo.recording.RecordedEvent.Tone;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.protocols.paxos.Proposal;

/** Puts a message of Paxos into words, and decides how much it matters to its receiver. */
final class PaxosMessageText {
  private final NodeId from;
  private final NodeId to;
  private final KnownNode sender;
  private final KnownNode receiver;

  private PaxosMessageText(NodeId from, NodeId to, KnownNode sender, KnownNode receiver) {
    this.from = from;
    this.to = to;
    this.sender = sender;
    this.receiver = receiver;
  }

  static MessageText of(
      PaxosMessage message, NodeId from, NodeId to, KnownNode sender, KnownNode receiver) {
    return new PaxosMessageText(from, to, sender, receiver).describe(message);
  }

  private MessageText describe(PaxosMessage message) {
    return switch (message) {
      case PaxosMessage.Prepare prepare -> onPrepare(prepare);
      case PaxosMessage.Promise promise -> onPromise(promise);
      case PaxosMessage.Accept accept -> onAccept(accept);
      case PaxosMessage.Accepted accepted -> onAccepted(accepted);
      case PaxosMessage.Rejected rejected -> onRejected(rejected);
      case PaxosMessage.Chosen told -> onChosen(told);
      case PaxosMessage.Inquire inquire ->
          MessageText.of(inquire, "what is chosen?", "what is chosen?", Tone.PLAIN, Weight.ROUTINE);
      case PaxosMessage.Introduce _, PaxosMessage.Introduced _ ->
          MessageText.of(message, "", "", Tone.PLAIN, Weight.NEWS);
    };
  }

  private MessageText onPrepare(PaxosMessage.Prepare message) {
    String ballot = of(message.ballot());
    return MessageText.of(
        message,
        "prepare " + ballot,
        "prepare " + ballot + ": promise to accept nothing below it",
        Tone.PLAIN,
        weight(message));
  }

  private MessageText onPromise(PaxosMessage.Promise message) {
    String accepted =
        message
            .lastAccepted()
            .proposal()
            .map(it -> "I have accepted " + of(it))
            .orElse("I have accepted nothing");
    return MessageText.of(
        message,
        "promise " + of(message.ballot()),
        "I promise " + of(message.ballot()) + "; " + accepted,
        Tone.GOOD,
        weight(message));
  }

  private MessageText onAccept(PaxosMessage.Accept message) {
    return MessageText.of(
        message,
        "accept " + of(message.proposal().value()),
        "accept " + of(message.proposal()),
        Tone.PLAIN,
        weight(message));
  }

  private MessageText onAccepted(PaxosMessage.Accepted message) {
    return MessageText.of(
        message,
        "accepted " + of(message.proposal().value()),
        "I have accepted " + of(message.proposal()),
        Tone.GOOD,
        receiver.isDone() ? Weight.ROUTINE : weight(message));
  }

  private MessageText onRejected(PaxosMessage.Rejected message) {
    return MessageText.of(
        message,
        "no: promised " + of(message.promised()),
        "no to " + of(message.ballot()) + ": I have promised " + of(message.promised()),
        Tone.BAD,
        weight(message));
  }

  private MessageText onChosen(PaxosMessage.Chosen message) {
    return MessageText.of(
        message,
        of(message.proposal().value()) + " is chosen",
        of(message.proposal().value()) + " is chosen",
        Tone.GOOD,
        receiver.isDone() ? Weight.ROUTINE : weight(message));
  }

  private Weight weight(PaxosMessage message) {
    if (receiver.hasReceived(from, message)) {
      return Weight.ROUTINE;
    }
    return sender.isNew(to, message) ? Weight.NEWS : Weight.REPEATED;
  }

  /** Returns a ballot without its incarnation: no node restarts here. */
  static String of(Ballot ballot) {
    return ballot.equals(Ballot.NONE) ? "nothing" : ballot.round() + "." + ballot.node();
  }

  static String of(Bytes value) {
    return "\"" + UTF_8.decode(value.asReadOnlyBuffer()) + "\"";
  }

  static String of(Proposal<Bytes> proposal) {
    return of(proposal.value()) + " under " + of(proposal.ballot());
  }
}
