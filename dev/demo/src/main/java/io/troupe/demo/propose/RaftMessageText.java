package io.troupe.demo.propose;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.spi.FrameCommands;
import io.troupe.demo.recording.MessageText;
import io.troupe.demo.recording.MessageText.Weight;
import io.troupe.demo.recording.RecordedEvent.Tone;
import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftMessage;
import java.util.stream.Collectors;

/** Puts a message of Raft into words. Says why, where an answer is no. */
final class RaftMessageText {
  private final NodeId to;
  private final KnownReplica sender;
  private final KnownReplica receiver;

  RaftMessageText(NodeId to, KnownReplica sender, KnownReplica receiver) {
    this.to = to;
    this.sender = sender;
    this.receiver = receiver;
  }

  MessageText describe(RaftMessage message) {
    return switch (message) {
      case RaftMessage.AppendEntries request -> onAppendEntries(request);
      case RaftMessage.InstallSnapshot request -> onInstallSnapshot(request);
      case RaftMessage.RequestPreVote request -> onRequestPreVote(request);
      case RaftMessage.RequestVote request -> onRequestVote(request);
      case RaftMessage.TimeoutNow request ->
          MessageText.of(
              request,
              "stand now",
              "I transfer leadership: stand for election at once",
              Tone.PLAIN,
              Weight.NEWS);
      case RaftMessage.PreVoteReply reply -> onPreVoteReply(reply);
      case RaftMessage.VoteReply reply -> onVoteReply(reply);
      case RaftMessage.AppendAccepted reply -> onAppendAccepted(reply);
      case RaftMessage.AppendRejected reply -> onAppendRejected(reply);
      case RaftMessage.SnapshotChunkAccepted reply -> onSnapshotChunkAccepted(reply);
      case RaftMessage.KeepLog advice -> onKeepLog(advice);
    };
  }

  private MessageText onRequestPreVote(RaftMessage.RequestPreVote message) {
    return MessageText.of(
        message,
        "would you? term " + (message.term() + 1),
        "would you vote for me in term " + (message.term() + 1) + "? " + log(message.last()),
        Tone.PLAIN,
        weight(message));
  }

  private MessageText onPreVoteReply(RaftMessage.PreVoteReply message) {
    return message.granted()
        ? MessageText.of(message, "I would", "I would", Tone.GOOD, weight(message))
        : MessageText.of(
            message, "I would not", "I would not: " + whyNot(true), Tone.BAD, weight(message));
  }

  private MessageText onRequestVote(RaftMessage.RequestVote message) {
    return MessageText.of(
        message,
        "vote for me, term " + message.term(),
        "vote for me in term "
            + message.term()
            + (message.transfer() ? ", as the leader asked me to" : "")
            + "; "
            + log(message.last()),
        Tone.PLAIN,
        weight(message));
  }

  private MessageText onVoteReply(RaftMessage.VoteReply message) {
    return message.granted()
        ? MessageText.of(
            message,
            "my vote, term " + message.term(),
            "you have my vote in term " + message.term(),
            Tone.GOOD,
            weight(message))
        : MessageText.of(message, "no vote", "no: " + whyNot(false), Tone.BAD, weight(message));
  }

  private Weight weight(RaftMessage message) {
    return sender.isNew(to, message) ? Weight.NEWS : Weight.REPEATED;
  }

  private String whyNot(boolean hearing) {
    if (hearing && sender.leader().isPresent()) {
      return "I hear " + sender.leader().get() + ", who leads term " + sender.term();
    } else if (!receiver.last().isAtLeastAsUpToDateAs(sender.last())) {
      return "my log goes further than yours, to " + sender.last();
    } else if (!hearing && sender.votedFor().filter(other -> !other.equals(to)).isPresent()) {
      return "I voted for " + sender.votedFor().get() + " in term " + sender.term();
    }
    return "term " + sender.term() + " has begun";
  }

  private MessageText onAppendEntries(RaftMessage.AppendEntries message) {
    boolean commits = sender.isNewCommit(to, message.commit());
    String committed = commits ? "committed up to " + message.commit() : "";
    if (message.frames().isEmpty()) {
      return MessageText.of(
          message,
          commits ? committed : "heartbeat",
          commits
              ? "I lead term " + message.term() + "; " + committed
              : "I lead term " + message.term(),
          Tone.PLAIN,
          commits ? Weight.NEWS : Weight.ROUTINE);
    }
    String entries =
        message.frames().stream().map(RaftMessageText::of).collect(Collectors.joining(", "));
    return MessageText.of(
        message,
        "append " + entries,
        "append " + entries + " after " + message.prev() + (commits ? "; " + committed : ""),
        Tone.PLAIN,
        Weight.NEWS);
  }

  private MessageText onAppendAccepted(RaftMessage.AppendAccepted message) {
    return MessageText.of(
        message,
        "I have up to " + message.match(),
        "my log is yours up to " + message.match() + ", and durable",
        Tone.GOOD,
        sender.isNewMatch(to, message.match()) ? Weight.NEWS : Weight.ROUTINE);
  }

  private MessageText onAppendRejected(RaftMessage.AppendRejected message) {
    return receiver.term() < message.term()
        ? MessageText.of(
            message,
            "no: term " + message.term(),
            "no: term " + message.term() + " has begun",
            Tone.BAD,
            Weight.NEWS)
        : MessageText.of(
            message,
            "no: try after " + message.hint().index(),
            "no: I lack entry " + message.rejected() + "; try after " + message.hint(),
            Tone.BAD,
            Weight.NEWS);
  }

  private MessageText onInstallSnapshot(RaftMessage.InstallSnapshot message) {
    return MessageText.of(
        message,
        "snapshot at " + message.file().position(),
        "a piece of my snapshot at " + message.file().position(),
        Tone.PLAIN,
        Weight.NEWS);
  }

  private MessageText onSnapshotChunkAccepted(RaftMessage.SnapshotChunkAccepted message) {
    return MessageText.of(
        message,
        "have " + message.nextOffset() + " B",
        "I have " + message.nextOffset() + " bytes of the snapshot at " + message.position(),
        Tone.GOOD,
        Weight.NEWS);
  }

  private MessageText onKeepLog(RaftMessage.KeepLog message) {
    String meaning = "a member needs the log behind entry " + message.index();
    return MessageText.of(message, "keep the log", meaning, Tone.PLAIN, Weight.NEWS);
  }

  private static String log(LogPosition last) {
    return last.equals(LogPosition.ORIGIN) ? "my log is empty" : "my log ends at " + last;
  }

  /** Returns a frame with its commands, e.g. {@code 2@1 "x"}. */
  static String of(Frame frame) {
    if (frame.kind() == Frame.Kind.NO_OP) {
      return frame.toString();
    } else if (frame.kind() == Frame.Kind.MEMBERS) {
      return frame + " " + Members.decode(frame.commands());
    }
    StringBuilder text = new StringBuilder(frame.toString());
    FrameCommands.of(frame)
        .forEach(command -> text.append(" \"").append(UTF_8.decode(command)).append('"'));
    return text.toString();
  }
}
