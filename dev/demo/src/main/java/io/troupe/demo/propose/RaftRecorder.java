package io.troupe.demo.propose;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.demo.recording.MessageText;
import io.troupe.demo.recording.MessageText.Weight;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.RecordedEvent.Tone;
import io.troupe.protocols.Frame;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RoleKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Records what the replicas of a Raft group send and do. */
final class RaftRecorder extends EventRecorder {
  private final Map<NodeId, KnownReplica> replicas = new TreeMap<>();
  private final Runnable onProposal;

  /**
   * @param onProposal is called whenever a leader has put a value into its log
   */
  RaftRecorder(Runnable onProposal) {
    this.onProposal = onProposal;
  }

  KnownReplica replica(NodeId node) {
    return replicas.computeIfAbsent(node, any -> new KnownReplica());
  }

  /** Returns the leader of the largest term among some nodes. */
  Optional<NodeId> leader(Predicate<NodeId> among) {
    return replicas.keySet().stream()
        .filter(among)
        .filter(node -> replica(node).role() == RoleKind.LEADER)
        .max(Comparator.comparingLong(node -> replica(node).term()));
  }

  @Override
  MessageText text(NodeId from, NodeId to, Item item) {
    return switch (item) {
      case RaftItem raft ->
          new RaftMessageText(to, replica(from), replica(to)).describe(raft.message());
      case ClientRequest request -> {
        String text =
            "you lead: write \"" + new String(request.command().sharedArray(), UTF_8) + "\"";
        yield MessageText.of(request, text, text, Tone.PLAIN, Weight.NEWS);
      }
      case ClientReply reply -> {
        boolean good = reply.outcome() instanceof CarriedOutcome.Committed;
        String text =
            switch (reply.outcome()) {
              case CarriedOutcome.Committed committed -> "committed as entry " + committed.index();
              case CarriedOutcome.Rejected rejected -> "rejected: " + rejected.text();
              case CarriedOutcome.Unknown unknown -> "unknown: " + unknown.text();
            };
        yield MessageText.of(reply, text, text, good ? Tone.GOOD : Tone.BAD, Weight.NEWS);
      }
      default -> throw new IllegalStateException("a Raft group does not send this: " + item);
    };
  }

  @Override
  public void stepped(NodeId node, RaftInput input, List<Output> outputs) {
    for (Output output : outputs) {
      switch (output) {
        case Output.Persist persist -> persist.events().forEach(event -> persist(node, event));
        case Output.Apply apply -> apply.frames().forEach(frame -> apply(node, frame));
        case Output.RoleChanged change -> changeRole(node, change);
        case Output.ProposalAppended _ -> onProposal.run();
        case Output.Send _,
            Output.SendSnapshotChunk _,
            Output.RestoreSnapshot _,
            Output.TakeSnapshot _,
            Output.StoreSnapshotChunk _,
            Output.ProposalRefused _,
            Output.ReadReady _,
            Output.ReadRefused _,
            Output.MembersCommitted _,
            Output.OtherGroup _,
            Output.EntriesLost _ -> {}
      }
    }
  }

  private void persist(NodeId node, LogEvent event) {
    replica(node).persist(event);
    switch (event) {
      case LogEvent.VoteCast vote -> {
        boolean itself = vote.candidate().equals(node);
        acted(
            node,
            Tone.PLAIN,
            "votes for " + (itself ? "itself" : vote.candidate()) + " in term " + vote.term(),
            itself ? "" : "the first to ask in this term, with a log as long as its own or longer");
      }
      case LogEvent.FrameAppended appended ->
          acted(node, Tone.PLAIN, "persists " + RaftMessageText.of(appended.frame()), "");
      case LogEvent.SuffixTruncated truncated ->
          acted(
              node,
              Tone.BAD,
              "drops its entries from " + truncated.fromIndex() + " on",
              "the leader has others there; they were never committed");
      case LogEvent.Started _,
          LogEvent.TermStarted _,
          LogEvent.LogCompacted _,
          LogEvent.SnapshotInstalled _ -> {}
    }
  }

  private void apply(NodeId node, Frame frame) {
    KnownReplica replica = replica(node);
    replica.apply(frame);
    String why =
        replica.role() == RoleKind.LEADER
            ? "a majority has it"
            : replica.leader().map(leader -> leader + " says that a majority has it").orElse("");
    acted(node, Tone.GOOD, "commits " + RaftMessageText.of(frame), why);
  }

  private void changeRole(NodeId node, Output.RoleChanged change) {
    KnownReplica replica = replica(node);
    boolean led = replica.role() == RoleKind.LEADER;
    boolean newTerm = replica.isNewTerm(change);
    replica.changeRole(change);
    switch (change.role()) {
      case LEADER ->
          roleChanged(node, RoleLevel.LEADS, "leads term " + change.term(), change.why());
      case CANDIDATE ->
          roleChanged(
              node,
              RoleLevel.TRIES,
              newTerm ? "stands in term " + change.term() : "asks for pre-votes",
              change.why());
      case FOLLOWER ->
          roleChanged(
              node,
              RoleLevel.FOLLOWS,
              led
                  ? "steps down, in term " + change.term()
                  : change.leader().map(leader -> "follows " + leader).orElse("waits")
                      + " in term "
                      + change.term(),
              change.why());
    }
  }
}
