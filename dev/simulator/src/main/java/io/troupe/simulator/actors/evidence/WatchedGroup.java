package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Tells the checks of one group what its replicas take in and give out. */
final class WatchedGroup {
  final Memberships members = new Memberships();
  final DurableQuorums disks;
  final ReadLeases leases;

  private final VotersPromises promises;
  private final Consumer<Frame> onCommit;
  private final Map<NodeId, Long> terms = new HashMap<>();
  private LogPosition committed = LogPosition.ORIGIN;

  /**
   * @param onCommit gets each frame once, when the first replica commits it
   */
  WatchedGroup(
      GroupId group, Beats beats, Clocks clocks, Findings findings, Consumer<Frame> onCommit) {
    this.disks = new DurableQuorums(group, members, findings);
    this.leases = new ReadLeases(group, members, beats, clocks, findings);
    this.promises = new VotersPromises(group, members, beats, leases, clocks, findings);
    this.onCommit = onCommit;
  }

  void stepped(NodeId node, RaftInput input, List<Output> outputs) {
    switch (input) {
      case RaftInput.Received it -> received(node, it.from(), it.message());
      case RaftInput.TransferLeadership _ -> leases.givenUp(node);
      default -> {}
    }
    for (Output output : outputs) {
      switch (output) {
        case Output.Persist it -> it.events().forEach(event -> written(node, event));
        case Output.RoleChanged it -> terms.put(node, it.term());
        default -> {}
      }
    }
    for (Output output : outputs) {
      switch (output) {
        case Output.Send it -> sent(node, it.to(), it.message());
        case Output.Apply it -> applied(node, it.frames());
        case Output.ReadReady it ->
            leases.granted(node, terms.getOrDefault(node, 0L), it.leaseUntilNanos());
        default -> {}
      }
    }
  }

  private void received(NodeId node, NodeId from, RaftMessage message) {
    switch (message) {
      case RaftMessage.AppendAccepted it when it.support() != 0 ->
          leases.followed(node, it.term(), from, it.support());
      case RaftMessage.VoteReply it when it.granted() -> promises.voteReceived(node, from, it);
      case RaftMessage.TimeoutNow _ -> promises.released(node);
      case RaftMessage.RequestVote it when it.transfer() -> promises.released(node);
      default -> {}
    }
  }

  private void written(NodeId node, LogEvent event) {
    switch (event) {
      case LogEvent.FrameAppended it -> members.appended(it.frame());
      case LogEvent.VoteCast it when it.candidate().equals(node) -> promises.stood(node, it.term());
      default -> {}
    }
  }

  private void sent(NodeId node, NodeId to, RaftMessage message) {
    switch (message) {
      case RaftMessage.AppendAccepted it when it.support() != 0 ->
          promises.promised(node, to, it.support());
      case RaftMessage.VoteReply it when it.granted() -> {
        disks.voteSent(node, it.term(), to);
        promises.voteSent(node, it);
      }
      default -> {}
    }
  }

  private void applied(NodeId node, List<Frame> frames) {
    LogPosition before = committed;
    LogPosition last = frames.get(frames.size() - 1).last();
    if (last.index() <= before.index()) {
      return;
    }
    committed = last;
    disks.committed(node, last);
    if (last.term() > before.term()) {
      promises.firstCommit(node, last.term());
    }
    for (Frame frame : frames) {
      if (frame.firstIndex() > before.index()) {
        members.committed(frame);
        onCommit.accept(frame);
      }
    }
  }
}
