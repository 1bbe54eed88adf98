package io.troupe.protocols.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.InternalApi;
import io.troupe.protocols.LogPosition;
import java.util.List;

/**
 * A message between replicas of a group. Messages may be lost, duplicated, reordered and delayed
 * without bound.
 */
@InternalApi
public sealed interface RaftMessage {
  /** Returns the sender's current term when it made the message. */
  long term();

  /** Returns whether this answers a request of the receiver. */
  default boolean isAnswer() {
    return false;
  }

  /**
   * Would you vote for me in {@code term + 1}? Changes nothing at either side (diss. §9.6).
   *
   * @param last the end of the sender's log
   */
  record RequestPreVote(long term, LogPosition last) implements RaftMessage {}

  /**
   * Answers {@link RequestPreVote}.
   *
   * @param proposedTerm the term that was asked about, so that a late answer is known as such
   */
  record PreVoteReply(long term, long proposedTerm, boolean granted) implements RaftMessage {
    @Override
    public boolean isAnswer() {
      return true;
    }
  }

  /**
   * Vote for me in {@code term} (§5.2). Its {@code last} is {@code lastLogIndex} and {@code
   * lastLogTerm}, the sender is {@code candidateId} (Figure 2).
   *
   * @param last the end of the sender's log, durable there
   * @param transfer whether the leader itself asked for this election (diss. §3.10), so that a
   *     voter does not hold back for the sake of a live leader
   */
  record RequestVote(long term, LogPosition last, boolean transfer) implements RaftMessage {}

  /**
   * Answers {@link RequestVote}; a granted vote ({@code voteGranted}, Figure 2) is durable before
   * it leaves.
   */
  record VoteReply(long term, boolean granted, long promisedNanos) implements RaftMessage {

    @Override
    public boolean isAnswer() {
      return true;
    }
  }

  /**
   * Replicates frames; without frames it is a heartbeat (§5.3). Its {@code prev} is {@code
   * prevLogIndex} and {@code prevLogTerm}, its {@code commit} is {@code leaderCommit}, the sender
   * is {@code leaderId} (Figure 2).
   *
   * @param prev the position right before the first frame
   * @param frames consecutive frames, possibly none
   * @param commit the leader's commit index
   * @param round the leader's round when it sent this; rounds of one term only grow
   * @param rest whether the leader has nothing more to say, so that heartbeats become rare
   */
  record AppendEntries(
      long term, LogPosition prev, List<Frame> frames, long commit, long round, boolean rest)
      implements RaftMessage {

    public AppendEntries {
      frames = List.copyOf(frames);
      long next = prev.index() + 1;
      for (Frame frame : frames) {
        if (frame.firstIndex() != next || frame.term() > term) {
          throw new IllegalArgumentException("frame " + frame + " does not follow " + (next - 1));
        }
        next = frame.lastIndex() + 1;
      }
    }

    /** Returns an equal message with all commands in memory, see {@link Bytes#moveTo}. */
    public AppendEntries inMemory() {
      List<Frame> loaded = frames.stream().map(AppendEntries::inMemory).toList();
      return new AppendEntries(term, prev, loaded, commit, round, rest);
    }

    private static Frame inMemory(Frame frame) {
      Bytes commands = Bytes.wrap(frame.commands().sharedArray());
      return new Frame(frame.kind(), frame.term(), frame.firstIndex(), frame.count(), commands);
    }

    /** Returns the index of the last entry that this message speaks of. */
    public long lastIndex() {
      return frames.isEmpty() ? prev.index() : frames.getLast().lastIndex();
    }
  }

  /**
   * The sender's log equals the leader's up to {@code match} and is durable up to there.
   *
   * @param round the round of the request answered
   */
  record AppendAccepted(long term, long round, long match, long support) implements RaftMessage {

    @Override
    public boolean isAnswer() {
      return true;
    }
  }

  /**
   * The sender's log does not hold the position before the frames, or the sender's term is larger.
   * Never advances anything but the leader's knowledge of where to try next.
   *
   * <p>Every log holds index 0. To reject it says that the sender takes no entries, whatever they
   * are. With a hint, it also asks for a snapshot, see {@link #asksForSnapshot}.
   *
   * @param round the round of the request answered
   * @param rejected the index of the position that was not held
   * @param hint the last position of the sender's log that may match (conflict hint, §5.3)
   */
  record AppendRejected(long term, long round, long rejected, LogPosition hint)
      implements RaftMessage {
    /** Returns the answer of a replica that takes no entries now, and asks for nothing. */
    public static AppendRejected ofAll(long term, long round) {
      return new AppendRejected(term, round, 0, LogPosition.ORIGIN);
    }

    /**
     * Returns whether the sender has lost its state, and needs a snapshot that is not before {@code
     * hint}, which is committed. A leader that does not know this takes it for a late answer.
     */
    public boolean asksForSnapshot() {
      return rejected == 0 && hint.index() > 0;
    }

    @Override
    public boolean isAnswer() {
      return true;
    }
  }

  /**
   * One chunk of the leader's snapshot (§7). The position of its {@code file} is {@code
   * lastIncludedIndex} and {@code lastIncludedTerm} (Figure 13).
   *
   * @param file what the chunk is of
   * @param offset where the chunk starts in the file, in bytes
   * @param round as in {@link AppendEntries}
   */
  record InstallSnapshot(long term, SnapshotFile file, long offset, Bytes chunk, long round)
      implements RaftMessage {
    public InstallSnapshot {
      if (offset < 0 || offset > file.lengthBytes() - chunk.size()) {
        throw new IllegalArgumentException(
            "a chunk of " + chunk + " at " + offset + " is not inside " + file);
      }
    }

    /** Returns the last entry that the snapshot covers. */
    public LogPosition position() {
      return file.position();
    }
  }

  /**
   * The sender holds the first {@code nextOffset} bytes of the leader's snapshot and wants what
   * follows. It speaks of the file that the leader of {@code term} sends, never of what an earlier
   * leader had at that position.
   */
  record SnapshotChunkAccepted(long term, long round, LogPosition position, long nextOffset)
      implements RaftMessage {
    @Override
    public boolean isAnswer() {
      return true;
    }
  }

  /**
   * The leader transfers leadership, and the receiver must start an election at once (diss. §3.10).
   */
  record TimeoutNow(long term) implements RaftMessage {}

  /**
   * Members need the log behind {@code index}, and none needs more. The receiver keeps it, as it
   * may lead next. This is only advice: it changes no term, and a shell need not send it.
   *
   * @param index is committed, and ends a frame
   */
  record KeepLog(long term, long index) implements RaftMessage {}
}
