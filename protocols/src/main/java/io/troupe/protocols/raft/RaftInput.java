package io.troupe.protocols.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.InternalApi;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One thing that can happen to a replica. */
@InternalApi
public sealed interface RaftInput {

  /**
   * Time has passed. This input is due whenever {@link RaftReplica#wakeAtNanos} is reached, and
   * harmless before.
   */
  record Tick() implements RaftInput {}

  /** A message of another replica arrived. */
  record Received(NodeId from, RaftHeader header, RaftMessage message) implements RaftInput {}

  /** Everything up to {@link Output.Persist} number {@code write} is durable. */
  record Persisted(long write) implements RaftInput {}

  /**
   * Replicate these commands. Answered at once by {@link Output.ProposalAppended} or {@link
   * Output.ProposalRefused}.
   *
   * @param id the shell's name for the proposal
   * @param count number of commands, at least 1
   * @param commands the encoded commands
   */
  record Propose(long id, int count, Bytes commands) implements RaftInput {}

  /**
   * Ask for a linearizable read (diss. §6.4). Answered, perhaps later, by {@link Output.ReadReady}
   * or {@link Output.ReadRefused}.
   *
   * @param id the shell's name for the read, or for a batch of reads
   * @param byQuorum whether a quorum must be asked also by a leader with a lease
   * @param support the numbers under which other nodes have said that they support this one. They
   *     must have been asked after the read came. Then a quorum of them need not be asked again
   */
  record Read(long id, boolean byQuorum, Map<NodeId, Long> support) implements RaftInput {
    public Read {
      support = Map.copyOf(support);
    }
  }

  /**
   * A snapshot of the state after {@code position} is durable; answers {@link Output.TakeSnapshot}.
   *
   * @param writtenBytes bytes that were written for it; 0 if the state is on disk anyway
   */
  record SnapshotTaken(LogPosition position, long writtenBytes) implements RaftInput {}

  /** No snapshot could be taken; answers {@link Output.TakeSnapshot}. */
  record SnapshotFailed() implements RaftInput {}

  /**
   * The node needs room: compact the log once, so that about {@code keptBytes} of it stay. That
   * takes a snapshot unless the last one will do. Entries that are not committed, or that a leader
   * keeps for a follower, go later.
   */
  record ShortenLog(long keptBytes) implements RaftInput {}

  /**
   * The state is on disk, and may be large. From now on the log is kept for members that lack it
   * within these limits, also by a follower, and snapshots wait for their {@link CatchUpPermit}.
   *
   * @param absentBytes the most that is kept for a member that is not being rebuilt
   * @param extraBytes archived bytes that do not count against {@link RaftSettings#maxLogBytes}
   */
  record LimitLog(long absentBytes, long extraBytes) implements RaftInput {}

  /**
   * The shell has read more of a state, and sends no chunk to any follower until it has read all.
   * It says so more often than {@link RaftSettings#diskStallTimeoutNanos}. It reads a state
   * beforehand only below compatibility level 8.
   */
  record SnapshotBeingRead() implements RaftInput {}

  /**
   * The bytes of a snapshot received so far; answers {@link Output.StoreSnapshotChunk}.
   *
   * @param file what the chunk was of
   * @param nextOffset number of leading bytes of this file that are stored; where to go on
   * @param complete whether a whole snapshot at the file's position is verified and durable
   */
  record SnapshotChunkStored(SnapshotFile file, long nextOffset, boolean complete)
      implements RaftInput {
    /** Returns the last entry that the snapshot covers. */
    public LogPosition position() {
      return file.position();
    }
  }

  /**
   * The snapshot to be sent does not exist any more, or cannot be read; answers {@link
   * Output.SendSnapshotChunk}.
   */
  record SnapshotUnavailable(NodeId to, LogPosition position) implements RaftInput {}

  /**
   * This replica should be the first leader. If it knows no term yet, it stands without waiting for
   * an election timeout; otherwise nothing changes.
   */
  record LeadFirst() implements RaftInput {}

  /** Hand leadership to {@code target}, or to the most up-to-date follower. */
  record TransferLeadership(Optional<NodeId> target) implements RaftInput {}

  /**
   * Make {@code voters} the members, or end the group if there are none. Answered at once by {@link
   * Output.ProposalAppended} or {@link Output.ProposalRefused}; {@link Output.MembersCommitted}
   * tells of every step. New members get the log first; until they have caught up, the change can
   * be replaced by another.
   *
   * @param renewed a voter that has lost its log and comes back with an empty one
   * @param id the shell's name for the proposal
   * @param from the {@link Members#next} that the change starts from; it is refused if the leader
   *     has others. Empty for a change that starts from any
   */
  record ChangeMembers(long id, List<NodeId> voters, Optional<NodeId> renewed, List<NodeId> from)
      implements RaftInput {
    public ChangeMembers {
      voters = List.copyOf(voters);
      from = List.copyOf(from);
    }
  }

  /**
   * People say that a majority of the members is lost for good: bootstrap another group, whose only
   * member is this replica, with the log that it has. The old members, if they live after all, and
   * the new group do not hear each other. Answered like {@link ChangeMembers}. Others can become
   * members when a snapshot has replaced the entries of the old group, so that they never get them.
   */
  record GoOnAlone(long id) implements RaftInput {}

  /**
   * This node and {@code node} support each other from now on, until {@link PeerUnreachable} is
   * given ({@link io.troupe.protocols.support}).
   */
  record PeerReachable(NodeId node) implements RaftInput {}

  /**
   * The connection to {@code node} was reset, or the two nodes do not support each other any more.
   * This is a hint: {@code node} may live.
   */
  record PeerUnreachable(NodeId node) implements RaftInput {}

  /** The {@link CopyPermit} has room again for the follower on {@code node}. */
  record CopyPermitted(NodeId node) implements RaftInput {}

  /**
   * Somebody on {@code node} waits for what its replica applies. For {@link #DURATION}, a leader
   * does not spare that follower, and tells it of a commit that no further frame would.
   */
  record FollowerWatched(NodeId node) implements RaftInput {
    public static final Duration DURATION = Duration.ofMinutes(1);
  }

  /**
   * A client's request that was forwarded to the leader has had no answer for two election
   * timeouts. A follower at rest, which expects no heartbeats, then suspects its leader.
   */
  record RequestUnanswered() implements RaftInput {}

  /**
   * {@code node} refused a client's request that was forwarded to it. If it is this follower's
   * leader and does not name itself, the follower suspects it.
   *
   * @param leader the node that leads according to {@code node}
   */
  record RequestRefused(NodeId node, Optional<NodeId> leader) implements RaftInput {}
}
