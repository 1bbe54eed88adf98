package io.troupe.protocols.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Progress.Probing;

/**
 * Holds what a leader knows of one follower in its term (Figure 2, "volatile state on leaders").
 */
final class Peer {
  final NodeId id;

  /** Answers to earlier rounds are from a time when this was no member, or another disk (R7). */
  private final long firstRound;

  /** The end of the leader's log when it took the follower in. */
  private final long joinedIndex;

  /** Up to where it is taken to have the log, until it has acknowledged something. */
  final long presumedIndex;

  private long incarnation;
  private long log;
  private boolean counts = true;
  private long countedNanos;
  private long matchIndex;

  /** Up to where earlier lives acknowledged the log that it still has. */
  private long acknowledged;

  private long round;

  /** The number of the support with which the follower last accepted something. */
  private long support;

  private long heardNanos;

  /** The time of its last answer. Unlike {@link #heardNanos}, a rest does not move it. */
  private long answeredNanos;

  private boolean wasAwaySinceAnswer;

  /** The time at which something was last sent that makes the leader heard. */
  private long sentNanos;

  /** The commit index that it was last sent. */
  private long sentCommit;

  private long watchedUntilNanos = Long.MIN_VALUE;
  private Progress progress;
  private long caughtUpTo;
  private long caughtUpNanos;
  private boolean hasKeptUp;
  private long keptUpNanos;
  private long leavesNanos = Long.MAX_VALUE;

  /**
   * @param firstRound the first round that is sent to it
   */
  Peer(NodeId id, long firstRound, long next, long presumedIndex, long nowNanos) {
    this.presumedIndex = presumedIndex;
    this.id = id;
    this.firstRound = firstRound;
    this.joinedIndex = next - 1;
    this.heardNanos = nowNanos;
    this.countedNanos = nowNanos;
    this.sentNanos = nowNanos;
    this.progress = new Probing(next, false);
  }

  /**
   * Returns {@code matchIndex}: the index up to which the follower's durable log is known to equal
   * the leader's.
   */
  long matchIndex() {
    return matchIndex;
  }

  /** Returns the last index that the follower has, or had in an earlier life. */
  long heldIndex() {
    return Math.max(matchIndex, acknowledged);
  }

  /**
   * Returns how many committed entries the follower has not acknowledged. If it has acknowledged
   * none, only those count that came after it was taken in: it may well have all others.
   */
  long lag(long commitIndex) {
    return Math.max(0, commitIndex - (heldIndex() > 0 ? heldIndex() : joinedIndex));
  }

  long heardNanos() {
    return heardNanos;
  }

  /** Returns when something was last sent that makes the leader heard. */
  long sentNanos() {
    return sentNanos;
  }

  void sent(long commitIndex, long nowNanos) {
    sentCommit = commitIndex;
    sentNanos = nowNanos;
  }

  long sentCommit() {
    return sentCommit;
  }

  /** See {@link RaftInput.FollowerWatched}. */
  boolean isWatched(long nowNanos) {
    return nowNanos < watchedUntilNanos;
  }

  void watchedUntil(long nanos) {
    watchedUntilNanos = nanos;
  }

  /** Returns false if the follower was heard with another log than the member had. */
  boolean counts() {
    return counts;
  }

  /** Returns whether it counts, has acknowledged entries, and has answered after this time. */
  boolean hasCountedSince(long nanos) {
    return countedMatch() > 0 && !wasAwaySinceAnswer && answeredNanos - nanos > 0;
  }

  /** Its node is unreachable, and may come back without its log. */
  void noteAway() {
    wasAwaySinceAnswer = true;
  }

  /** Returns the index that counts for commits: none of another log than the member had. */
  long countedMatch() {
    return counts ? matchIndex : 0;
  }

  /** Returns the latest round whose answer confirms that the leader leads. */
  long countedRound() {
    return counts ? round : 0;
  }

  /** Returns when an answer that counts was heard. */
  long countedNanos() {
    return countedNanos;
  }

  /** The follower was relied on until now, without an answer. */
  void countsUntil(long nowNanos) {
    heardNanos = nowNanos;
    countedNanos = nowNanos;
  }

  Progress progress() {
    return progress;
  }

  void become(Progress newProgress) {
    progress = newProgress;
  }

  /**
   * Takes note of a reply and of the life it comes from. What an earlier life said of its log does
   * not count: the follower may have lost its disk since (raft-rs#571). It is asked for first.
   *
   * @param known the log that the group knows the follower by; 0 if that is open. One that has lost
   *     it gets the log again, and does not count
   * @return whether the reply may be used: it is not from a life before the latest known, nor from
   *     before this became a member
   */
  boolean hear(
      RaftHeader header, long known, long answeredRound, RaftLog leaderLog, long nowNanos) {
    long senderIncarnation = header.incarnation();
    if (senderIncarnation < incarnation || answeredRound < firstRound) {
      return false;
    }
    if (senderIncarnation > incarnation) {
      if (incarnation != 0) {
        acknowledged = log == header.log() ? Math.max(acknowledged, matchIndex) : 0;
        matchIndex = 0;
        round = 0;
        support = 0;
        boolean isKept = acknowledged > leaderLog.start().index();
        long expected = isKept ? acknowledged : leaderLog.last().index();
        progress = new Probing(expected + 1, false);
      }
      incarnation = senderIncarnation;
      log = header.log();
    }
    round = Math.max(round, answeredRound);
    heardNanos = nowNanos;
    answeredNanos = nowNanos;
    wasAwaySinceAnswer = false;
    counts = known == 0 || known == header.log();
    countedNanos = counts ? nowNanos : countedNanos;
    return true;
  }

  /** Returns which log the follower has; 0 if it has not answered. */
  long log() {
    return log;
  }

  void matched(long index) {
    matchIndex = Math.max(matchIndex, index);
  }

  /** Returns the number of the support on which a lease may stand; 0 if none may. */
  long support() {
    return counts ? support : 0;
  }

  /** Returns whether the follower has accepted something under the support of this number. */
  boolean followsUnder(long number) {
    return number != 0 && number == support();
  }

  void supports(long number) {
    support = Math.max(support, number);
  }

  /**
   * Returns whether the follower, which lacks the entry at {@code index}, had acknowledged it in an
   * earlier life: then its disk has lost data. Says so once.
   */
  boolean hasLost(long index) {
    boolean hasLost = index <= acknowledged;
    acknowledged = hasLost ? 0 : acknowledged;
    return hasLost;
  }

  /** Forgets what earlier lives of the follower acknowledged: it cannot go on from there. */
  void forgetEarlierLives() {
    acknowledged = 0;
  }

  /**
   * Returns whether the follower keeps up with the log: lately it got whatever there was at some
   * moment within {@code patienceNanos} of it (diss. §4.2.1). To be asked again and again.
   */
  boolean keepsUp(long lastIndex, long nowNanos, long patienceNanos) {
    if (matchIndex >= caughtUpTo) {
      if (caughtUpTo > 0 && nowNanos - caughtUpNanos < patienceNanos) {
        hasKeptUp = true;
        keptUpNanos = nowNanos;
      }
      caughtUpTo = lastIndex;
      caughtUpNanos = nowNanos;
    }
    return hasKeptUp && nowNanos - keptUpNanos < patienceNanos;
  }

  /** Returns until when a node that is no member gets the log, to learn that it is none. */
  long leavesNanos() {
    return leavesNanos;
  }

  void leavesAt(long nanos) {
    leavesNanos = nanos;
  }
}
