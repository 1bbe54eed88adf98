package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaStorage;
import io.troupe.actors.internal.upgrade.LogWithoutMembers;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftLog;
import io.troupe.protocols.raft.RaftMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * Writes a replica's log, and keeps it within the node's {@link LogBudget}. Belongs to the replica
 * actor, which gets each {@link LogReply}.
 */
public final class ReplicaLog {
  private final ActorRef<LogCommand> writer;
  private final LogBudget.Share share;
  private final LogOverflow overflow;
  private final Executor files;
  private final AtomicLong deletedUpTo;
  private long writesIssued;
  private long writesPersisted;

  private ReplicaLog(
      ActorRef<LogCommand> writer,
      LogBudget.Share share,
      LogOverflow overflow,
      Executor files,
      AtomicLong deletedUpTo) {
    this.deletedUpTo = deletedUpTo;
    this.writer = writer;
    this.share = share;
    this.overflow = overflow;
    this.files = files;
  }

  /**
   * Starts the {@link LogActor} as a child of {@code replica}. The caller must {@link #close} the
   * result.
   *
   * @param firstVoters for a log of a release that did not store its members
   * @param isOnDisk whether the group's state is on disk
   */
  public static ReplicaLog open(
      ActorContext<ReplicaCommand> replica,
      GroupContext context,
      ReplicaStorage storage,
      LogBudget budget,
      List<NodeId> firstVoters,
      boolean isOnDisk) {
    ActorRef<ReplicaCommand> self = replica.getSelf();
    Path directory = storage.snapshotDirectory();
    LogOverflow overflow =
        new LogOverflow(
            context.group(),
            directory,
            budget::memoryBytesPerLog,
            context.settings().raft().usualLogBytes());
    LogWithoutMembers upgrade =
        new LogWithoutMembers(context.group(), context.self(), firstVoters, directory);
    AtomicLong deletedUpTo = new AtomicLong();
    Props props =
        LogActor.props(
            storage.persistenceId(),
            storage.journal(),
            budget.journalQueue(),
            overflow,
            upgrade,
            deletedUpTo,
            self);
    ActorRef<LogCommand> writer = Adapter.toTyped(Adapter.actorOf(replica, props, "log"));
    replica.watchWith(writer, ReplicaCommand.Failed.stopped("the actor that writes the log"));
    LogBudget.Share share =
        budget.join(
            isOnDisk,
            kept -> self.tell(new ReplicaCommand.Happened(new RaftInput.ShortenLog(kept))));
    Executor files = replica.getSystem().dispatchers().lookup(TroupeDispatcher.IO);
    return new ReplicaLog(writer, share, overflow, files, deletedUpTo);
  }

  /**
   * Gives a write to the journal.
   *
   * @param log with the write's events applied
   */
  public void append(Output.Persist write, RaftLog log) {
    writesIssued = write.write();
    long appendedBytes = 0;
    for (LogEvent event : write.events()) {
      if (event instanceof LogEvent.FrameAppended appended) {
        appendedBytes += appended.frame().sizeBytes();
      }
    }
    writer.tell(new LogCommand.Append(write.write(), write.events()));
    overflow.grown(log, appendedBytes, files);
    share.update(log.sizeBytes(), log.frames().size());
  }

  /** Records that the writes up to this one are durable. */
  public void persisted(long write) {
    writesPersisted = Math.max(writesPersisted, write);
  }

  /** Returns the number of writes that are not durable yet. */
  public long writesInFlight() {
    return writesIssued - writesPersisted;
  }

  /** Returns an index up to which the journal has deleted the entries. */
  public long deletedUpTo() {
    return deletedUpTo.get();
  }

  /**
   * Records the size of the newest snapshot. A log may be as large as its snapshot without counting
   * against the budget.
   */
  public void snapshotHas(long bytes) {
    share.snapshotHas(bytes);
  }

  /** Returns the message with all of its commands in memory, so that it can be sent later. */
  public RaftMessage inMemory(RaftMessage message) {
    return overflow.readBack(message);
  }

  /** Frees the files of the frames up to {@code index}. Thread-safe; blocks. */
  public void forgetUpTo(long index) {
    overflow.forgetUpTo(index);
  }

  /** Gives the log's share of the budget back. May be called again. */
  public void close() {
    share.leave();
  }
}
