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
    if (input instanceof RaftInput.Received it) {
      received(node, it.from(), it.message());
    } else if (input instanceof RaftInput.TransferLeadership) {
      leases.givenUp(node);
    }
    for (Output output : outputs) {
      if (output instanceof Output.Persist it) {
        it.events().forEach(event -> written(node, event));
      } else if (output instanceof Output.RoleChanged it) {
        terms.put(node, it.term());
      }
    }
    for (Output output : outputs) {
      if (output instanceof Output.Send it) {
        sent(node, it.to(), it.message());
      } else if (output instanceof Output.Apply it) {
        applied(node, it.frames());
      } else if (output instanceof Output.ReadReady it) {
        leases.granted(node, terms.getOrDefault(node, 0L), it.leaseUntilNanos());
      }
    }
  }

  private void received(NodeId node, NodeId from, RaftMessage message) {
    if (message instanceof RaftMessage.AppendAccepted it && it.support() != 0) {
      leases.followed(node, it.term(), from, it.support());
    } else if (message instanceof RaftMessage.VoteReply it && it.granted()) {
      promises.voteReceived(node, from, it);
    } else if (message instanceof RaftMessage.TimeoutNow
        || (message instanceof RaftMessage.RequestVote it && it.transfer())) {
      promises.released(node);
    }
  }

  private void written(NodeId node, LogEvent event) {
    if (event instanceof LogEvent.FrameAppended it) {
      members.appended(it.frame());
    } else if (event instanceof LogEvent.VoteCast it && it.candidate().equals(node)) {
      promises.stood(node, it.term());
    }
  }

  private void sent(NodeId node, NodeId to, RaftMessage message) {
    if (message instanceof RaftMessage.AppendAccepted it && it.support() != 0) {
      promises.promised(node, to, it.support());
    } else if (message instanceof RaftMessage.VoteReply it && it.granted()) {
      disks.voteSent(node, it.term(), to);
      promises.voteSent(node, it);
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
