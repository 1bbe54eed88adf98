package io.troupe.demo.propose;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RoleKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The recorder's knowledge of a Raft replica, from its outputs. It explains the next ones. */
final class KnownReplica {
  private final TreeMap<Long, Frame> log = new TreeMap<>();
  private final Map<NodeId, Long> commitSent = new HashMap<>();
  private final Map<NodeId, Long> matchSent = new HashMap<>();
  private final Map<NodeId, RaftMessage> lastSent = new HashMap<>();
  private RoleKind role = RoleKind.FOLLOWER;
  private long term;
  private long announcedTerm;
  private @Nullable NodeId leader;
  private @Nullable NodeId votedFor;
  private long applied;

  RoleKind role() {
    return role;
  }

  long term() {
    return term;
  }

  /** Returns the leader that the replica knows in its term. */
  Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  /** Returns the node that has the replica's vote in its term. */
  Optional<NodeId> votedFor() {
    return Optional.ofNullable(votedFor);
  }

  /** Returns the end of the replica's log. */
  LogPosition last() {
    return log.isEmpty() ? LogPosition.ORIGIN : log.lastEntry().getValue().last();
  }

  /** Returns the index up to which the replica has applied its log. */
  long applied() {
    return applied;
  }

  /** Returns whether this change begins a new term, as seen from outside. */
  boolean isNewTerm(Output.RoleChanged change) {
    return change.term() > announcedTerm;
  }

  void changeRole(Output.RoleChanged change) {
    role = change.role();
    announcedTerm = change.term();
    enter(change.term());
    leader = change.leader().orElse(null);
  }

  void persist(LogEvent event) {
    switch (event) {
      case LogEvent.TermStarted started -> enter(started.term());
      case LogEvent.VoteCast vote -> {
        enter(vote.term());
        votedFor = vote.candidate();
      }
      case LogEvent.FrameAppended appended ->
          log.put(appended.frame().firstIndex(), appended.frame());
      case LogEvent.SuffixTruncated truncated -> log.tailMap(truncated.fromIndex(), true).clear();
      case LogEvent.Started _, LogEvent.LogCompacted _, LogEvent.SnapshotInstalled _ -> {}
    }
  }

  void apply(Frame frame) {
    applied = frame.lastIndex();
  }

  /** Returns whether this commit index is new for {@code peer}, and remembers it. */
  boolean isNewCommit(NodeId peer, long commit) {
    Long before = commitSent.put(peer, commit);
    return commit > (before == null ? 0 : before);
  }

  /** Returns whether this match index is new for {@code peer}, and remembers it. */
  boolean isNewMatch(NodeId peer, long match) {
    Long before = matchSent.put(peer, match);
    return match != (before == null ? 0 : before);
  }

  /** Returns whether the last such message to {@code peer} was another, and remembers this one. */
  boolean isNew(NodeId peer, RaftMessage message) {
    return !message.equals(lastSent.put(peer, message));
  }

  private void enter(long newTerm) {
    if (newTerm > term) {
      term = newTerm;
      votedFor = null;
    }
  }
}
