package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides when a replica takes a snapshot, and how much of its log it keeps behind that (§7). */
final class LogCompaction {

  private final RaftContext context;
  private boolean snapshotPending;
  private long bytesSinceSnapshot;
  private long snapshotBytes;
  private long wantedAfterNanos = Long.MIN_VALUE;

  /** The node has no room for the entries up to here. They go as soon as they can. */
  private long unwantedIndex;

  /** Whether the last request for a shorter log was to keep nothing, as after an erasure. */
  private boolean keepsNothing;

  /** Null unless the state is large. */
  private RaftInput.@Nullable LimitLog limits;

  /** Where the log would begin if no member needed more. */
  private long usualIndex;

  private long heldByAll;

  LogCompaction(RaftContext context) {
    this.context = context;
    this.usualIndex = log().archivedTo().index();
    this.heldByAll = log().start().index();
  }

  /** Returns whether the replica was given a {@link RaftInput.LimitLog}. */
  boolean hasLargeState() {
    return limits != null;
  }

  /** Returns the index behind which members need the log, as the last leader has said. */
  long heldByAll() {
    return heldByAll;
  }

  /** Takes the limits, and drops what exceeds them. */
  void limit(RaftInput.LimitLog newLimits, List<LogNeed> needs) {
    limits = newLimits;
    if (keepsMoreThanUsual()) {
      compact(log().snapshot(), needs);
    }
  }

  /** Takes the leader's word. */
  void keepFrom(long index) {
    heldByAll = index;
    dropUnneededFrames(List.of(new LogNeed(index, false)));
  }

  /** Tells the followers what to keep, after this leader has decided that for itself. */
  void tellFollowers(List<LogNeed> needs) {
    if (hasLargeState()) {
      heldByAll = earliestWorthKeeping(needs, context.commitIndex());
      RaftMessage advice = new RaftMessage.KeepLog(context.term(), heldByAll);
      context.membership.peers().forEach(peer -> context.outbox.sendInParallel(peer, advice));
    }
  }

  /** Returns whether the log of a large state has frames that were kept for a member. */
  boolean keepsMoreThanUsual() {
    return hasLargeState() && log().start().index() < usualIndex;
  }

  /** Drops these frames if no member needs one any more. */
  void dropUnneededFrames(List<LogNeed> needs) {
    if (keepsMoreThanUsual() && earliestWorthKeeping(needs, usualIndex) == usualIndex) {
      compact(log().snapshot(), needs);
    }
  }

  /** Archives the frames up to {@code index} that are kept only for members that lack them. */
  void archive(long index, FrameArchive archive) {
    log().archive(Math.min(index, usualIndex), archive);
  }

  /** Returns whether the log has no room for proposals. */
  boolean isLogFull() {
    long uncounted = Math.min(extraBytes(), log().archivedBytes());
    return log().sizeBytes() - uncounted >= context.settings.maxLogBytes();
  }

  private long extraBytes() {
    return limits == null ? 0 : limits.extraBytes();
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
   * @param needs of members, for which the log is kept if there is room
   */
  void snapshotTaken(RaftInput.SnapshotTaken taken, List<LogNeed> needs) {
    LogPosition position = taken.position();
    snapshotPending = false;
    snapshotBytes = taken.writtenBytes();
    if (position.index() <= log().snapshot().index()) {
      return;
    }
    bytesSinceSnapshot = log().bytesBetween(position.index(), context.commitIndex());
    compact(position, needs);
    askForSnapshot();
  }

  /**
   * Compacts the log now if the last snapshot covers all that is to go, and else after the next.
   *
   * @param needs as for {@link #snapshotTaken}
   */
  void shortenLog(long keptBytes, List<LogNeed> needs) {
    unwantedIndex = log().retain(log().last(), keptBytes).index();
    keepsNothing = keptBytes == 0;
    if (hasUnwantedFrames()) {
      compact(log().snapshot(), needs);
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
  void dropUnwantedFrames(List<LogNeed> needs) {
    if (earliestWorthKeeping(needs, unwantedIndex) == unwantedIndex) {
      compact(log().snapshot(), needs);
    }
  }

  /** Drops the frames that the snapshot at {@code position} covers, but for some of the newest. */
  private void compact(LogPosition position, List<LogNeed> needs) {
    boolean isEnd = context.membership.at(position.index()).isDestroyed();
    LogPosition usual = isEnd ? position : usualStart(position);
    usualIndex = usual.index();
    long kept = isEnd ? usualIndex : earliestWorthKeeping(needs, usualIndex);
    LogPosition start = kept == usualIndex ? usual : log().before(kept + 1);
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
   * Returns the earliest index behind which the log is kept for a member, or else {@code latest}.
   */
  private long earliestWorthKeeping(List<LogNeed> needs, long latest) {
    return needs.stream()
        .filter(need -> need.index() < latest && isWorthKeeping(need))
        .mapToLong(LogNeed::index)
        .min()
        .orElse(latest);
  }

  /** The log must leave room for the writes until the next snapshot has been taken. */
  private boolean isWorthKeeping(LogNeed need) {
    long room = context.settings.maxLogBytes() - 2 * context.settings.snapshotAfter(snapshotBytes);
    if (need.index() < log().start().index()) {
      return false;
    } else if (need.isBeingFilled()) {
      return log().bytesAfter(need.index()) - extraBytes() <= room;
    } else if (limits == null || isEmptying()) {
      return false;
    }
    long bytes = log().bytesAfter(need.index());
    return bytes <= limits.absentBytes() && bytes - extraBytes() <= room;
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
    if (context.lacksState) {
      return;
    }
    snapshotPending = true;
    context.outbox.emit(new Output.TakeSnapshot(log().before(context.commitIndex() + 1)));
  }

  private RaftLog log() {
    return context.log();
  }
}
