package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.group.GroupContext;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.RaftLog;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RaftSettings;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/**
 * The temporary files of a log. The commands of a frame move to the {@link LogOverflow} first, and
 * the whole frame may move to the {@link LogArchive} later. Belongs to the actor that has the log.
 */
final class LogFiles {
  private final LogOverflow overflow;
  private final LogArchive archive;
  private final Executor io;
  private final long retainedBytes;

  /** Up to here frames are read from the archive, also by the step that is under way. */
  private volatile long archivedTo;

  LogFiles(GroupContext context, Path directory, LogBudget budget, Executor io) {
    RaftSettings raft = context.settings().raft();
    this.overflow =
        new LogOverflow(
            context.group(), directory, budget::memoryBytesPerLog, raft.usualLogBytes());
    this.archive = new LogArchive(context.group(), directory);
    this.io = io;
    this.retainedBytes = raft.retainedBytes();
  }

  /** Keeps a log that is being read back within its memory. Blocks. */
  void recovered(LogEvent event, RaftLog log) {
    switch (event) {
      case LogEvent.FrameAppended appended ->
          overflow.grown(log, appended.frame().sizeBytes(), Runnable::run);
      case LogEvent.LogCompacted _ -> {
        log.archiveAllBut(retainedBytes, archive.writingOn(Runnable::run));
        archivedTo = archive.writtenTo();
        overflow.forgetUpTo(archivedTo);
      }
      case LogEvent.Started _,
          LogEvent.TermStarted _,
          LogEvent.VoteCast _,
          LogEvent.SuffixTruncated _,
          LogEvent.SnapshotInstalled _ -> {}
    }
  }

  void grown(RaftLog log, long bytes) {
    overflow.grown(log, bytes, io);
  }

  /** See {@link RaftReplica#archiveOldFrames}. */
  void archive(RaftReplica raft, long snapshotIndex) {
    archivedTo = archive.writtenTo();
    raft.archiveOldFrames(snapshotIndex, archive.writingOn(io));
  }

  /** See {@link LogOverflow#readBack}. */
  RaftMessage readBack(RaftMessage message) {
    return overflow.readBack(message);
  }

  /** Frees what has only frames up to {@code index}, or archived ones. Thread-safe; blocks. */
  void forgetUpTo(long index) {
    archive.forgetUpTo(index);
    overflow.forgetUpTo(Math.max(index, archivedTo));
  }

  /** Frees the archive, which may be large, without waiting for the garbage collector. */
  void close() {
    if (archive.writtenTo() > 0) {
      io.execute(() -> archive.forgetUpTo(Long.MAX_VALUE));
    }
  }
}
