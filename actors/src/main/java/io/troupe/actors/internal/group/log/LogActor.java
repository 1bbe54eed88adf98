package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.common.JournallingActor;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.upgrade.LogWithoutMembers;
import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.LogCompacted;
import io.troupe.protocols.raft.LogEvent.SnapshotInstalled;
import io.troupe.protocols.raft.LogEvent.SuffixTruncated;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftLog;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.jspecify.annotations.Nullable;

/**
 * The durable log of a group: an event-sourced actor whose events are {@link LogEvent}s.
 *
 * <p>After a compaction it deletes the events before the first frame that is kept. That waits for
 * {@link LogCommand.Release}, because a machine that is behind may still read those frames back.
 *
 * <p>It is a classic persistent actor, because an EventSourcedBehavior has only one write in
 * flight, and throughput needs writes to overlap. Going through Pekko Persistence lets any journal
 * hold the log.
 */
final class LogActor {
  private final String persistenceId;
  private final JournalPlugin plugin;
  private final JournalQueue queue;
  private final @Nullable StoredFrames stored;
  private final Consumer<RaftLog> onRecoveredCompaction;
  private final LogWithoutMembers upgrade;
  private final AtomicLong deletedUpTo;
  private final ActorRef<ReplicaCommand> replica;

  private LogActor(
      String persistenceId,
      JournalPlugin plugin,
      LogBudget budget,
      Consumer<RaftLog> onRecoveredCompaction,
      LogWithoutMembers upgrade,
      AtomicLong deletedUpTo,
      ActorRef<ReplicaCommand> replica) {
    this.persistenceId = persistenceId;
    this.plugin = plugin;
    this.queue = budget.journalQueue();
    this.stored =
        plugin
            .reader()
            .map(it -> new StoredFrames(persistenceId, it, budget.recentFrames()))
            .orElse(null);
    this.onRecoveredCompaction = onRecoveredCompaction;
    this.upgrade = upgrade;
    this.deletedUpTo = deletedUpTo;
    this.replica = replica;
  }

  /**
   * Returns what makes the log.
   *
   * @param onRecoveredCompaction gets the log after each compaction that is read back
   * @param upgrade reads the events, of whichever release they are
   * @param deletedUpTo is set to an index up to which the journal has deleted the entries
   */
  static Props props(
      String persistenceId,
      JournalPlugin plugin,
      LogBudget budget,
      Consumer<RaftLog> onRecoveredCompaction,
      LogWithoutMembers upgrade,
      AtomicLong deletedUpTo,
      ActorRef<ReplicaCommand> replica) {
    LogActor log =
        new LogActor(
            persistenceId, plugin, budget, onRecoveredCompaction, upgrade, deletedUpTo, replica);
    return PortableProps.create(Persistent.class, () -> log.new Persistent())
        .withDispatcher(TroupeDispatcher.ID);
  }

  /** Inner, because Pekko asks for its ids and configuration while it is being constructed. */
  private final class Persistent extends JournallingActor {
    private final FramePlaces frames = new FramePlaces();
    private final JournalQueue.Writer writer =
        queue.join(() -> getSelf().tell(new Turn(), getSelf()));

    /** The writes that wait for the journal; the replica bounds them. The first is in the queue. */
    private final ArrayDeque<LogCommand.Append> held = new ArrayDeque<>();

    /** The durable compactions that the machine has not passed yet. Each waits in its mailbox. */
    private final ArrayDeque<Freed> unreleased = new ArrayDeque<>();

    private PersistentState recovering = new PersistentState();
    private Freed freed = new Freed(0, 0, 0);

    @Override
    public String persistenceId() {
      return persistenceId;
    }

    @Override
    protected JournalPlugin plugin() {
      return plugin;
    }

    @Override
    public Receive createReceiveRecover() {
      return PortableReceive.builder()
          .match(
              LogEvent.class,
              event -> {
                upgrade.apply(event, recovering);
                place(event, lastSequenceNr());
                if (event instanceof LogCompacted) {
                  onRecoveredCompaction.accept(recovering.log());
                }
              })
          .match(
              RecoveryCompleted.class,
              done -> {
                replica.tell(new LogReply.Recovered(recovering));
                recovering = new PersistentState(); // it is the replica's now
              })
          .build();
    }

    @Override
    protected void onMessage(Object message) {
      switch (message) {
        case Turn _ -> {
          append(held.remove());
          appendHeld();
        }
        case LogCommand.Release release -> release(release.index());
        case LogCommand.DeleteFreed _ -> deleteEventsBefore(freed.first);
        default -> {
          held.add((LogCommand.Append) message);
          if (held.size() == 1) {
            appendHeld();
          }
        }
      }
    }

    private void appendHeld() {
      while (!held.isEmpty() && writer.begin(bytesOf(held.element()))) {
        append(held.remove());
      }
    }

    @Override
    public void postStop() throws Exception {
      writer.leave();
      super.postStop();
    }

    @SuppressWarnings("ReferenceEquality") // an earlier event may equal the last
    private void append(LogCommand.Append command) {
      List<LogEvent> events = command.events();
      LogEvent last = events.getLast();
      persistAllPipelined(
          events,
          event -> {
            place(event, lastSequenceNr());
            if (event == last) {
              writer.end(bytesOf(command));
              replica.tell(new LogReply.Persisted(command.write()));
            }
          });
    }

    /** Keeps count of where the frames lie in the journal, to know what a compaction frees. */
    private void place(LogEvent event, long sequenceNr) {
      switch (event) {
        case FrameAppended appended -> {
          frames.add(appended.frame().lastIndex(), sequenceNr);
          if (stored != null) {
            stored.add(appended.frame(), sequenceNr);
          }
        }
        case SuffixTruncated truncated -> frames.removeFrom(truncated.fromIndex());
        case LogCompacted compacted -> {
          long removedTo = frames.removeUpTo(compacted.start().index());
          frames.shareUpTo(compacted.snapshot().index());
          free(new Freed(compacted.start().index(), removedTo, frames.oldestOr(sequenceNr)));
        }
        case SnapshotInstalled installed -> {
          frames.clear();
          long start = installed.snapshot().index();
          free(new Freed(start, start, sequenceNr));
        }
        case LogEvent.Started _, LogEvent.TermStarted _, LogEvent.VoteCast _ -> {}
      }
    }

    private void free(Freed next) {
      if (recoveryFinished()) {
        unreleased.add(next);
      } else {
        freed = next;
      }
    }

    private void release(long index) {
      while (!unreleased.isEmpty() && unreleased.element().start <= index) {
        freed = unreleased.remove();
        deleteEventsBefore(freed.first);
      }
    }

    @Override
    protected void onDeletedBefore(long sequenceNr) {
      if (sequenceNr >= freed.first) {
        deletedUpTo.set(freed.index);
      }
    }

    @Override
    protected void fail(String what, Throwable cause, boolean isFinal) {
      replica.tell(new ReplicaCommand.Failed(what, cause, isFinal));
    }
  }

  private static long bytesOf(LogCommand.Append command) {
    long bytes = 0;
    for (LogEvent event : command.events()) {
      bytes += JournalQueue.EVENT_BYTES;
      bytes += event instanceof FrameAppended appended ? appended.frame().sizeBytes() : 0;
    }
    return bytes;
  }

  /** The journal has room for the first write that waits. */
  private record Turn() {}

  /**
   * The events before {@code first}, which a compaction frees. They have the entries up to {@code
   * index}.
   *
   * @param start the index behind which the log begins now
   */
  private record Freed(long start, long index, long first) {}
}
