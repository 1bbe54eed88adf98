package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import io.troupe.protocols.raft.LogEvent.SnapshotInstalled;
import io.troupe.protocols.raft.LogEvent.Started;
import io.troupe.protocols.raft.LogEvent.SuffixTruncated;
import io.troupe.protocols.raft.LogEvent.TermStarted;
import io.troupe.protocols.raft.LogEvent.VoteCast;
import io.troupe.protocols.raft.Vote.VotedFor;

/**
 * Holds what a replica must not forget (Figure 2, "persistent state on all servers"): {@code
 * currentTerm}, {@code votedFor} and the log. It is the fold of the replica's {@link LogEvent}s.
 * Give the journal's events to {@link #apply} to recover it. Not thread-safe.
 */
@InternalApi
public final class PersistentState {
  private final RaftLog log = new RaftLog();
  private long term;
  private Vote vote = Vote.NOT_VOTED;
  private long incarnation;
  private long logName;

  /** Creates the state of a replica that never ran. */
  public PersistentState() {}

  /** Returns {@code currentTerm}, the latest term seen. It never falls (I6). */
  public long term() {
    return term;
  }

  /** Returns {@code votedFor}, the vote given in {@link #term}. */
  public Vote vote() {
    return vote;
  }

  /** Returns the latest incarnation; 0 before the first start. */
  public long incarnation() {
    return incarnation;
  }

  /** Returns the name of the log, see {@link RaftHeader#log}; 0 before the first start. */
  public long logName() {
    return logName;
  }

  /**
   * Gives a log that was begun before {@code name} that name, so that its group takes it for a lost
   * one. No event records this: call it after each recovery, before a replica gets this state.
   */
  public void renameLogIfBefore(long name) {
    logName = logName == 0 ? 0 : Math.max(logName, name);
  }

  public RaftLog log() {
    return log;
  }

  /**
   * Takes the step that {@code event} records.
   *
   * @throws IllegalStateException if it does not fit the state: the journal is damaged
   */
  public void apply(LogEvent event) {
    switch (event) {
      case FrameAppended appended -> log.append(appended.frame());
      case SuffixTruncated truncated -> log.truncateFrom(truncated.fromIndex());
      case TermStarted started -> enter(started.term(), Vote.NOT_VOTED, started);
      case VoteCast cast -> enter(cast.term(), new VotedFor(cast.candidate()), cast);
      case Started started -> onStarted(started);
      case LogCompacted compacted -> onLogCompacted(compacted);
      case SnapshotInstalled installed -> onSnapshotInstalled(installed);
    }
  }

  private void enter(long newTerm, Vote newVote, LogEvent event) {
    if (newTerm < term) {
      throw new IllegalStateException("the log goes back from term " + term + " with " + event);
    }
    if (newTerm == term && !vote.equals(newVote) && !vote.equals(Vote.NOT_VOTED)) {
      throw new IllegalStateException(
          "the log has a second vote in one term: " + event + " after " + vote);
    }
    term = newTerm;
    vote = newVote;
  }

  private void restate(long newTerm, Vote newVote, long newIncarnation, long name) {
    boolean forgetsVote = newTerm == term && !newVote.equals(vote);
    if (newTerm < term || newIncarnation < incarnation || forgetsVote) {
      throw new IllegalStateException(
          String.format(
              "a compaction of the log has term %s, %s and incarnation %s, which contradicts %s",
              newTerm, newVote, newIncarnation, this));
    }
    term = newTerm;
    vote = newVote;
    incarnation = newIncarnation;
    logName = name;
  }

  @Override
  public String toString() {
    return "term " + term + " " + vote + " incarnation " + incarnation + " last " + log.last();
  }

  private void onStarted(Started event) {
    if (event.incarnation() <= incarnation) {
      throw new IllegalStateException("the log has " + event + " after incarnation " + incarnation);
    }
    incarnation = event.incarnation();
    logName = logName == 0 ? incarnation : logName;
  }

  private void onLogCompacted(LogCompacted event) {
    restate(event.term(), event.vote(), event.incarnation(), event.log());
    log.compact(event.snapshot(), event.start(), event.members());
  }

  private void onSnapshotInstalled(SnapshotInstalled event) {
    restate(event.term(), event.vote(), event.incarnation(), event.log());
    log.replaceBy(event.snapshot(), event.members());
  }
}
