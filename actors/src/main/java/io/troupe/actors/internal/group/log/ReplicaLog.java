package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaStorage;
import io.troupe.actors.internal.upgrade.LogWithoutMembers;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftLog;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftReplica;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;

/**
 * Writes a replica's log, and keeps it within the node's {@link LogBudget}. Belongs to the replica
 * actor, which gets each {@link LogReply}.
 */
public final class ReplicaLog {
  private final GroupContext context;
  private final ActorRef<LogCommand> writer;
  private final LogBudget budget;
  private final LogBudget.Share share;
  private final Runnable endWatch;
  private final LogArchive archive;
  private final Executor io;
  private final boolean keepsCommands;
  private final AtomicLong deletedUpTo = new AtomicLong();
  private final boolean isOnDisk;
  private long writesIssued;
  private long writesPersisted;
  private long stateBytes;
  private RaftInput.@Nullable LimitLog limits;

  private ReplicaLog(
      ActorContext<ReplicaCommand> replica,
      GroupContext context,
      ReplicaStorage storage,
      LogBudget budget,
      List<NodeId> firstVoters,
      boolean isOnDisk) {
    ActorRef<ReplicaCommand> self = replica.getSelf();
    Path directory = storage.snapshotDirectory();
    this.context = context;
    this.budget = budget;
    this.isOnDisk = isOnDisk;
    this.keepsCommands = storage.journal().reader().isEmpty();
    this.io = replica.getSystem().dispatchers().lookup(TroupeDispatcher.IO);
    this.archive = new LogArchive(context.group(), directory);
    long retainedBytes = context.settings().raft().retainedBytes();
    Props props =
        LogActor.props(
            storage.persistenceId(),
            storage.journal(),
            budget,
            log -> log.archiveAllBut(retainedBytes, archive.writingOn(Runnable::run)),
            new LogWithoutMembers(context.group(), context.self(), firstVoters, directory),
            deletedUpTo,
            self);
    this.writer = Adapter.toTyped(Adapter.actorOf(replica, props, "log"));
    replica.watchWith(writer, ReplicaCommand.Failed.stopped("the actor that writes the log"));
    this.share =
        budget.join(
            isOnDisk,
            keepsCommands,
            kept -> self.tell(new ReplicaCommand.Happened(new RaftInput.ShortenLog(kept))));
    this.endWatch =
        isOnDisk ? budget.watchRoom(() -> self.tell(new LogReply.RoomChanged())) : () -> {};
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
    return new ReplicaLog(replica, context, storage, budget, firstVoters, isOnDisk);
  }

  /**
   * Gives a write to the journal.
   *
   * @param log with the write's events applied
   */
  public void append(Output.Persist write, RaftLog log) {
    writesIssued = write.write();
    writer.tell(new LogCommand.Append(write.write(), write.events()));
    count(log);
  }

  private void count(RaftLog log) {
    share.update(log.sizeBytes() - log.archivedBytes(), log.frames().size());
  }

  /** See {@link RaftReplica#archiveOldFrames}. */
  public void archive(RaftReplica raft, long snapshotIndex) {
    raft.archiveOldFrames(snapshotIndex, archive.writingOn(io));
    count(raft.log());
  }

  /** Records the size of a state on disk. */
  public void stateHas(long bytes) {
    stateBytes = bytes;
  }

  /** Returns the limits for a state on disk, unless they are those that were last returned. */
  public Optional<RaftInput.LimitLog> newLimits() {
    RaftInput.LimitLog before = limits;
    limits = context.settings().retention().limits(stateBytes, budget.room());
    return Optional.of(limits).filter(now -> isOnDisk && !now.equals(before));
  }

  /** Returns whether so many frames that wait for a state on disk are all that the heap takes. */
  public boolean hasNoRoomFor(long framesToApply) {
    return isOnDisk && framesToApply >= context.surroundings().limit(share.framesToApply());
  }

  /** Records that the writes up to this one are durable. */
  public void persisted(long write) {
    writesPersisted = Math.max(writesPersisted, write);
  }

  /** Returns the number of writes that are not durable yet. */
  public long writesInFlight() {
    return writesIssued - writesPersisted;
  }

  /** Repeats the deletion of an earlier life, of which this one cannot know that it has ended. */
  public void confirmDeletion() {
    if (deletedUpTo() == 0) {
      writer.tell(new LogCommand.DeleteFreed());
    }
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

  /**
   * Returns the message with commands of its own in memory. It may be sent when the log's commands
   * have left the heap, and the journal has deleted them.
   */
  public RaftMessage inMemory(RaftMessage message) {
    return !keepsCommands && message instanceof AppendEntries append && !append.frames().isEmpty()
        ? append.inMemory()
        : message;
  }

  /** Frees the frames up to {@code index}, which nobody reads any more. Thread-safe; blocks. */
  public void forgetUpTo(long index) {
    archive.forgetUpTo(index);
    writer.tell(new LogCommand.Release(index));
  }

  /** Gives the log's share of the budget back. May be called again. */
  public void close() {
    share.leave();
    endWatch.run();
    if (archive.writtenTo() > 0) { // it may be large, so it does not wait for the garbage collector
      io.execute(() -> archive.forgetUpTo(Long.MAX_VALUE));
    }
  }
}
