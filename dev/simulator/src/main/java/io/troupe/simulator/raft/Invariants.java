package io.troupe.simulator.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.protocols.raft.Vote;
import java.util.List;

/**
 * Watches a group from outside. Keeps the {@link ObservedGroup} and tells every {@link Check} of
 * everything, at the moment it happens.
 */
final class Invariants {
  private final ObservedGroup group;
  private final List<Check> checks;

  Invariants(List<NodeId> nodes) {
    group = new ObservedGroup(nodes);
    checks =
        List.of(
            new ElectionCheck(),
            new LogMatchingCheck(group.history),
            new CommitCheck(group),
            new AckCheck(group.history),
            new CompactionCheck(group.history),
            new ClientCheck(group.history));
  }

  /** A life begins: {@code state} is what the node read back from its disk. */
  void started(NodeId id, PersistentState state) {
    ObservedNode node = group.node(id);
    node.log = node.durableLog.copy();
    node.role = RoleKind.FOLLOWER;
    node.term = state.term();
    node.logName = state.logName();
    node.commit = node.log.snapshot().index();
    node.applied = LogPosition.ORIGIN;
    node.appliedChain = 0;
    node.truncating = false;
    node.members = node.log.members();
    checks.forEach(check -> check.started(node, state));
  }

  /** The node begins anew with an empty disk, and nothing that it promised binds it. */
  void replaced(NodeId id) {
    group.replace(id);
  }

  /** The node's snapshots were taken away, also the one at {@code index} that its log needs. */
  void stateLost(NodeId id, long index) {
    group.node(id).stateLostAt = index;
  }

  void decided(NodeId id, RaftInput cause, List<LogEvent> events) {
    ObservedNode node = group.node(id);
    for (LogEvent event : events) {
      checks.forEach(check -> check.deciding(node, cause, event));
      fold(node.log, event);
      if (event instanceof LogEvent.Started started && node.logName == 0) {
        node.logName = started.incarnation();
      }
      node.truncating |= event instanceof LogEvent.SuffixTruncated;
      checks.forEach(check -> check.decided(node, event));
    }
  }

  /** The disk holds these events, whatever the node knows of it. */
  void durable(NodeId id, List<LogEvent> events) {
    ObservedNode node = group.node(id);
    for (LogEvent event : events) {
      fold(node.durableLog, event);
      foldTerm(node, event);
    }
  }

  void sending(NodeId id, NodeId to, RaftMessage message) {
    ObservedNode node = group.node(id);
    checks.forEach(check -> check.sending(node, to, message));
    node.largestTermSent = Math.max(node.largestTermSent, message.term());
  }

  void applied(NodeId id, List<Frame> frames, ListMachine machine) {
    ObservedNode node = group.node(id);
    for (Frame frame : frames) {
      checks.forEach(check -> check.applying(node, frame));
      node.appliedChain = ObservedLog.chain(node.appliedChain, frame);
      node.applied = frame.last();
    }
    checks.forEach(check -> check.applied(node, machine));
  }

  void restored(NodeId id, LogPosition position, ListMachine machine) {
    ObservedNode node = group.node(id);
    checks.forEach(check -> check.restoring(node, position));
    node.applied = position;
    node.appliedChain = group.history.chainAt(position).orElse(0L);
    checks.forEach(check -> check.applied(node, machine));
  }

  void snapshotSaved(NodeId id, LogPosition position, ListMachine contents) {
    ObservedNode node = group.node(id);
    node.durableSnapshots.add(position);
    checks.forEach(check -> check.snapshotSaved(node, position, contents));
  }

  void snapshotsDeletedBefore(NodeId id, long index) {
    group.node(id).durableSnapshots.removeIf(position -> position.index() < index);
  }

  /**
   * @param isAskedForState whether the step's input was a request of a replica without a state
   */
  void stepped(NodeId id, SimulatedReplica replica, boolean isAskedForState) {
    ObservedNode node = group.node(id);
    node.isAskedForState = isAskedForState;
    RoleKind role = replica.role();
    long term = replica.term();
    long commit = replica.commitIndex();
    checks.forEach(check -> check.stepping(node, role, term, commit));
    node.role = role;
    node.term = term;
    node.commit = commit;
    node.truncating = false;
    node.members = node.log.members();
    checks.forEach(check -> check.stepped(node));
  }

  void crashed(NodeId id) {
    group.node(id).role = RoleKind.FOLLOWER;
  }

  void refused(long proposal) {
    checks.forEach(check -> check.refused(proposal));
  }

  void acknowledged(NodeId id, long proposal) {
    checks.forEach(check -> check.acknowledged(group.node(id), proposal));
  }

  void readServed(NodeId id, long index, long floor) {
    checks.forEach(check -> check.readServed(group.node(id), index, floor));
  }

  /** Returns the log that the disk of {@code id} holds. */
  ObservedLog durableLog(NodeId id) {
    return group.node(id).durableLog;
  }

  /** Prints one line for each node. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    group.nodes().forEach(node -> text.append(node).append('\n'));
    return text.toString();
  }

  private void fold(ObservedLog log, LogEvent event) {
    switch (event) {
      case LogEvent.FrameAppended appended -> log.append(appended.frame());
      case LogEvent.SuffixTruncated truncated -> log.truncateFrom(truncated.fromIndex());
      case LogEvent.LogCompacted compacted -> log.compact(compacted);
      case LogEvent.SnapshotInstalled installed -> {
        LogPosition position = installed.snapshot();
        log.replaceBy(position, installed.members(), group.history.chainAt(position).orElse(0L));
      }
      case LogEvent.Started _, LogEvent.TermStarted _, LogEvent.VoteCast _ -> {}
    }
  }

  private static void foldTerm(ObservedNode node, LogEvent event) {
    switch (event) {
      case LogEvent.TermStarted started -> node.durableTerm = started.term();
      case LogEvent.VoteCast vote -> {
        node.durableTerm = vote.term();
        node.durableVotes.put(vote.term(), vote.candidate());
      }
      case LogEvent.LogCompacted compacted -> restate(node, compacted.term(), compacted.vote());
      case LogEvent.SnapshotInstalled installed ->
          restate(node, installed.term(), installed.vote());
      case LogEvent.Started _, LogEvent.FrameAppended _, LogEvent.SuffixTruncated _ -> {}
    }
  }

  private static void restate(ObservedNode node, long term, Vote vote) {
    node.durableTerm = term;
    if (vote instanceof Vote.VotedFor votedFor) {
      node.durableVotes.put(term, votedFor.candidate());
    }
  }
}
