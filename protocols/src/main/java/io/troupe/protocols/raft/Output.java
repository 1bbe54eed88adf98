package io.troupe.protocols.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.InternalApi;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.Outbox;
import java.util.List;
import java.util.Optional;

/**
 * One thing that the shell of a replica must do, in the order given. Whatever an output promises is
 * already durable when the replica emits it: see {@link Outbox}.
 */
@InternalApi
public sealed interface Output {

  /**
   * Append these events to the journal, all or nothing and after all earlier writes; when they are
   * durable, give {@link RaftInput.Persisted} with this number. Writes need not be waited for: the
   * next one may be handed over before.
   *
   * @param write counts 1, 2, 3 ... in each incarnation
   */
  record Persist(long write, List<LogEvent> events) implements Output {
    public Persist {
      events = List.copyOf(events);
    }
  }

  /** Send a message, with {@link RaftReplica#header} beside it. It may get lost. */
  record Send(NodeId to, RaftMessage message) implements Output {}

  /**
   * The follower holds the snapshot at {@code position} up to {@code offset}: read what follows,
   * and send it as {@link RaftMessage.InstallSnapshot}; from its start if it ends before. Several
   * chunks may be under way, of which only new ones need be sent; but if this is asked again for
   * the same offset, the chunk there was lost. If that snapshot is gone: {@link
   * RaftInput.SnapshotUnavailable}.
   */
  record SendSnapshotChunk(
      NodeId to, long term, LogPosition position, Members members, long offset, long round)
      implements Output {
    /**
     * Returns the message that carries a chunk of the snapshot.
     *
     * @param lengthBytes of the whole snapshot
     * @param checksum of the whole snapshot
     * @param chunkOffset where the chunk starts in it, in bytes
     */
    public RaftMessage.InstallSnapshot message(
        long lengthBytes, int checksum, long chunkOffset, Bytes chunk) {
      return message(
          new SnapshotFile(position, members, lengthBytes, checksum), chunkOffset, chunk);
    }

    /** Does the same for a file that the shell has named, with this position and these members. */
    public RaftMessage.InstallSnapshot message(SnapshotFile file, long chunkOffset, Bytes chunk) {
      return new RaftMessage.InstallSnapshot(term, file, chunkOffset, chunk, round);
    }
  }

  /** These frames are committed: apply them. They follow the last ones without a gap. */
  record Apply(List<Frame> frames) implements Output {
    public Apply {
      frames = List.copyOf(frames);
    }
  }

  /** Replace the machine's state by the durable snapshot at {@code position}. */
  record RestoreSnapshot(LogPosition position) implements Output {}

  /**
   * Take a snapshot of the machine after all frames handed out so far, the last of which is {@code
   * position}; answer {@link RaftInput.SnapshotTaken} or {@link RaftInput.SnapshotFailed}.
   */
  record TakeSnapshot(LogPosition position) implements Output {}

  /**
   * Keep a chunk of the leader's snapshot and answer {@link RaftInput.SnapshotChunkStored} with how
   * much is kept of this file. The first chunk of another file replaces what was kept; any other
   * chunk that does not start where the last one of its file ended is ignored. The snapshot is
   * complete when its length and checksum are those of the file.
   */
  record StoreSnapshotChunk(SnapshotFile file, long offset, Bytes chunk) implements Output {
    /** Returns the last entry that the snapshot covers. */
    public LogPosition position() {
      return file.position();
    }
  }

  /** The proposal became the entries of this frame. It is not committed yet. */
  record ProposalAppended(long id, long term, long firstIndex) implements Output {}

  /** The proposal was not appended and never will be. */
  record ProposalRefused(long id, Refusal reason) implements Output {}

  /**
   * A read that sees all frames handed out so far, up to {@code index}, is linearizable.
   *
   * @param leaseUntilNanos until when this replica is certain to be the only leader. Who relies on
   *     it must stop before he asks for a {@link RaftInput.TransferLeadership}.
   */
  record ReadReady(List<Long> ids, long index, long leaseUntilNanos) implements Output {
    public ReadReady {
      ids = List.copyOf(ids);
    }
  }

  /** The reads cannot be served here. */
  record ReadRefused(List<Long> ids, Refusal reason) implements Output {
    public ReadRefused {
      ids = List.copyOf(ids);
    }
  }

  /**
   * From {@code index} on, and for good until the next such output, these are the members. A leader
   * that does not count among them is to get {@link RaftInput.TransferLeadership} soon.
   */
  record MembersCommitted(long index, Members members) implements Output {}

  /**
   * {@code node} has a group of the same name that was bootstrapped separately. The two do not hear
   * each other. Emitted once for each such node.
   */
  record OtherGroup(NodeId node) implements Output {}

  /** The role, the term or the known leader changed. */
  record RoleChanged(RoleKind role, long term, Optional<NodeId> leader, String why)
      implements Output {}

  /**
   * Tell people that {@code node} came back without entries that its disk had acknowledged. It gets
   * them again.
   */
  record EntriesLost(NodeId node) implements Output {}
}
