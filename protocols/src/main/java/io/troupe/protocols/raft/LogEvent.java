package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.InternalApi;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;

/**
 * An event that a replica persists. Its durable state is the fold of these events, in order, by
 * {@link PersistentState#apply}; recovery and normal work change it in no other way.
 */
@InternalApi
public sealed interface LogEvent {

  /**
   * The replica started; {@code incarnation} is larger than in any earlier life of it. The first
   * such event names the log: see {@link RaftHeader}.
   */
  record Started(long incarnation) implements LogEvent {}

  /** A larger term was seen; no vote is given in it yet. */
  record TermStarted(long term) implements LogEvent {}

  /** A vote was given in {@code term}, which also becomes the current term. */
  record VoteCast(long term, NodeId candidate) implements LogEvent {}

  /** A frame was appended after the last entry. */
  record FrameAppended(Frame frame) implements LogEvent {}

  /** All entries from {@code fromIndex} on, which starts a frame, were removed (§5.3). */
  record SuffixTruncated(long fromIndex) implements LogEvent {}

  /**
   * A durable snapshot of this replica stands for the log up to {@code snapshot}, and the frames up
   * to {@code start} were dropped (§7). The term, vote, incarnation and the name of the log are
   * stated once more, so that all journal events before the first frame kept can be deleted.
   *
   * @param snapshot position that the snapshot covers
   * @param start position before the first entry kept; not after {@code snapshot}
   * @param members the members as of {@code start}
   */
  record LogCompacted(
      LogPosition snapshot,
      LogPosition start,
      Members members,
      long term,
      Vote vote,
      long incarnation,
      long log)
      implements LogEvent {}

  /**
   * A leader's snapshot replaced the whole log (§7): it covers more than the log did, or the log
   * had gone another way. All earlier journal events can be deleted.
   *
   * @param members the members as of {@code snapshot}
   */
  record SnapshotInstalled(
      LogPosition snapshot, Members members, long term, Vote vote, long incarnation, long log)
      implements LogEvent {}
}
