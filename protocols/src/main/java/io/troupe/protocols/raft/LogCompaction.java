package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import java.util.List;
import java.util.Optional;

/** Decides when a replica takes a snapshot, and how much of its log it keeps behind that (§7). */
final class LogCompaction {
  /** Frames that are kept for a follower that gets a snapshot: each takes memory for itself. */
  private static final int MAX_FRAMES = 1 << 18;

  private final RaftContext context;
  private boolean snapshotPending;
  private long bytesSinceSnapshot;
  private long snapshotBytes;
  private long wantedAfterNanos = Long.MIN_VALUE;

  /** The node has no room for the entries up to here. They go as soon as they can. */
  private long unwantedIndex;

  /** Whether the last request for a shorter log was to keep nothing, as after an erasure. */
  private boolean keepsNothing;

  LogCompaction(RaftContext context) {
    this.context = context;
  }

  /** Counts frames that were committed, and asks for a snapshot if one is due. */
  void committed(List<Frame> frames) {
    for (Frame frame : frames) {
      bytesSinceSnapshot += frame.sizeBytes();
    }
    askForSnapshot();
  }

  /** The replica has adopted a leader's snapshot. */
  void snapshotInstalled() {
    bytesSinceSnapshot = 0;
  }

  /**
   * Compacts the log.
   *
   * @param needed the position behind which a follower needs the log, which is kept if there is
   *     room
   */
  void snapshotTaken(RaftInput.SnapshotTaken taken, Optional<LogPosition> needed) {
    LogPosition position = taken.position();
    snapshotPending = false;
    snapshotBytes = taken.writtenBytes();
    if (position.index() <= log().snapshot().index()) {
      return;
    }
    bytesSinceSnapshot = log().bytesBetween(position.index(), context.commitIndex());
    compact(position, needed);
    askForSnapshot();
  }

  /**
   * Compacts the log now if the last snapshot covers all that is to go, and else after the next.
   *
   * @param needed as for {@link #snapshotTaken}
   */
  void shortenLog(long keptBytes, Optional<LogPosition> needed) {
    unwantedIndex = log().retain(log().last(), keptBytes).index();
    keepsNothing = keptBytes == 0;
    if (hasUnwantedFrames()) {
      compact(log().snapshot(), needed);
    }
    askForSnapshot();
  }

  /** Returns whether the whole log was to be dropped, and some of that is left. */
  boolean isEmptying() {
    return keepsNothing && log().start().index() < unwantedIndex;
  }

  /** Returns whether frames are kept that the node has no room for, and the snapshot covers. */
  boolean hasUnwantedFrames() {
    return log().start().index() < unwantedIndex && unwantedIndex <= log().snapshot().index();
  }

  /** Drops these frames, unless a follower still needs one. */
  void dropUnwantedFrames(Optional<LogPosition> needed) {
    if (needed.isEmpty() || needed.get().index() >= unwantedIndex) {
      compact(log().snapshot(), needed);
    }
  }

  /** Drops the frames that the snapshot at {@code position} covers, but for some of the newest. */
  private void compact(LogPosition position, Optional<LogPosition> needed) {
    boolean isEnd = context.membership.at(position.index()).isDestroyed();
    LogPosition usual = isEnd ? position : usualStart(position);
    LogPosition start = needed.filter(each -> !isEnd && isWorthKeeping(each, usual)).orElse(usual);
    long split = log().splitOffAt();
    if (start.index() < split && split <= position.index()) {
      start = log().before(split + 1);
    }
    if (position.equals(log().snapshot()) && start.equals(log().start())) {
      return;
    }
    context.persist(
        new LogCompacted(
            position,
            start,
            context.membership.at(start.index()),
            context.state.term(),
            context.state.vote(),
            context.state.incarnation(),
            context.state.logName()));
  }

  /** Returns where the log begins behind a snapshot if no follower needs more. */
  private LogPosition usualStart(LogPosition snapshot) {
    LogPosition retained = log().retain(snapshot, context.settings.retainedBytes());
    long unwanted = Math.min(unwantedIndex, snapshot.index());
    return unwanted > retained.index() ? log().endOfFrameAt(unwanted) : retained;
  }

  /**
   * Returns whether to keep the log from {@code needed} on, instead of {@code usual}. It must leave
   * room for the writes until the next snapshot has been taken.
   */
  private boolean isWorthKeeping(LogPosition needed, LogPosition usual) {
    if (needed.index() < log().start().index() || needed.index() >= usual.index()) {
      return false;
    }
    long bytes = log().bytesBetween(needed.index(), log().last().index());
    return log().between(needed.index(), log().last().index()).size() <= MAX_FRAMES
        && bytes
            <= context.settings.maxLogBytes() - 2 * context.settings.snapshotAfter(snapshotBytes);
  }

  /**
   * The machine could not take a snapshot. It is asked again after as much has been committed as
   * before the failed one, or when {@link #wantSnapshot} needs one earlier.
   */
  void snapshotFailed(long nowNanos) {
    snapshotPending = false;
    bytesSinceSnapshot = 0;
    unwantedIndex = 0;
    wantedAfterNanos = nowNanos + context.settings.diskStallTimeoutNanos();
  }

  /**
   * Asks for a snapshot because only a new one helps: the log is full and nothing commits any more,
   * or the last snapshot cannot be read.
   */
  void wantSnapshot(long nowNanos) {
    boolean useful = context.commitIndex() > log().snapshot().index();
    if (useful && !snapshotPending && nowNanos >= wantedAfterNanos) {
      takeSnapshot();
    }
  }

  private void askForSnapshot() {
    boolean isDue =
        bytesSinceSnapshot >= context.settings.snapshotAfter(snapshotBytes)
            || (log().snapshot().index() < unwantedIndex && unwantedIndex <= context.commitIndex())
            || hasJustEnded();
    if (!snapshotPending && isDue) {
      takeSnapshot();
    }
  }

  /** Returns whether the group was destroyed, and its log still has what it held. */
  private boolean hasJustEnded() {
    return context.membership.members().isDestroyed()
        && context.membership.isCommitted(context.commitIndex())
        && log().snapshot().index() < log().membersIndex();
  }

  private void takeSnapshot() {
    snapshotPending = true;
    context.outbox.emit(new Output.TakeSnapshot(log().before(context.commitIndex() + 1)));
  }

  private RaftLog log() {
    return context.log();
  }
}
