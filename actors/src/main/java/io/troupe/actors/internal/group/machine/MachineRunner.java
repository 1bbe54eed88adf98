package io.troupe.actors.internal.group.machine;

import io.troupe.actors.Codec;
import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.StateMachine;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.spi.CopyNeededException;
import io.troupe.actors.spi.FrameCommands;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed commands to a state machine in order, answers queries, and replies to clients
 * directly. Its methods throw {@link MachineFailure}, after they have told the clients that are
 * left that their outcome is unknown.
 *
 * <p>If the machine throws on a command, the group stops on this node: the command is committed,
 * and whether the other replicas throw too is not known here. The operator may decide to skip it on
 * all. A query that throws changed nothing: only its client is told, or else one bad query would
 * stop one leader after the other.
 */
final class MachineRunner<C, Q, R> {
  /** The answer to clients whose request is not carried out any more. */
  static final String STOPPED = "the state machine stopped";

  private static final Logger LOG = LoggerFactory.getLogger(MachineRunner.class);

  private final GroupId group;
  private final StateMachine<C, Q, R> machine;
  private final @Nullable DiskStateMachine<C, Q, R> onDisk;
  private final Codec<C> commands;
  private final Set<Long> skippedIndexes;
  private long applied;
  private long writePauseNanos;
  private long failedQueries;

  /**
   * @param skippedIndexes commands that are left out, on every replica alike
   */
  MachineRunner(
      GroupId group, StateMachine<C, Q, R> machine, Codec<C> commands, Set<Long> skippedIndexes) {
    this.group = group;
    this.machine = machine;
    this.onDisk = machine instanceof DiskStateMachine<C, Q, R> disk ? disk : null;
    this.commands = commands;
    this.skippedIndexes = skippedIndexes;
  }

  /** Returns the index of the last entry that the state has. */
  long applied() {
    return applied;
  }

  /** Returns the last answer of {@link DiskStateMachine#writePause}. */
  long writePauseNanos() {
    return writePauseNanos;
  }

  /** Goes on after {@code index}: the state was replaced by a snapshot. */
  void restoredAt(long index) {
    applied = index;
  }

  void apply(MachineCommand.Apply message) {
    int next = 0;
    for (Frame frame : message.frames()) {
      List<Request.Write> waiting = List.of();
      if (next < message.waiting().size()
          && message.waiting().get(next).firstIndex() <= frame.lastIndex()) {
        waiting = message.waiting().get(next).requests();
        next++;
      }
      if (frame.firstIndex() != applied + 1) {
        message.giveUpAfter(applied, STOPPED);
        String gap = "I8: " + frame + " does not follow index " + applied;
        throw MachineFailure.of(machine, "applying the log", new IllegalStateException(gap));
      }
      ByteBuffer bytes = read(frame, message);
      try {
        apply(frame, bytes, waiting);
      } catch (CopyNeededException needed) {
        message.giveUpAfter(applied, STOPPED);
        LOG.info("group {}: {}", group, needed.getMessage());
        throw MachineFailure.untilCopyAt(new LogPosition(frame.term(), frame.lastIndex()));
      } catch (RuntimeException | Error thrown) {
        message.giveUpAfter(applied, "the state machine failed at index " + (applied + 1));
        throw failureAt(applied + 1, thrown);
      }
    }
    commit();
  }

  private MachineFailure failureAt(long index, Throwable thrown) {
    String doing = "applying index " + index;
    if (!MachineFailure.isOfDisk(machine, thrown)) {
      doing +=
          "; deploy one that handles this command, or leave it out on all nodes:"
              + " troupe.groups.%s.skip-indexes = [%s]".formatted(group, index);
    }
    return MachineFailure.of(machine, doing, thrown);
  }

  private void commit() {
    try {
      if (onDisk != null && onDisk.appliedIndex() < applied) {
        onDisk.commit(applied);
        writePauseNanos = TimeUnit.NANOSECONDS.convert(onDisk.writePause());
      }
    } catch (RuntimeException | Error thrown) {
      throw MachineFailure.of(machine, "storing the state at index " + applied, thrown);
    }
  }

  /** Returns the frame's commands. If they are in a file that cannot be read, the actor stops. */
  private ByteBuffer read(Frame frame, MachineCommand.Apply message) {
    try {
      return frame.commands().asReadOnlyBuffer();
    } catch (UncheckedIOException unreadable) {
      message.giveUpAfter(applied, STOPPED);
      throw unreadable;
    }
  }

  private void apply(Frame frame, ByteBuffer bytes, List<Request.Write> waiting) {
    if (frame.kind() != Frame.Kind.COMMANDS) {
      applied = frame.lastIndex();
      return;
    }
    long onDiskAlready = onDisk == null ? 0 : onDisk.appliedIndex();
    int unawaited = frame.count() - waiting.size(); // none, all, or the leader's preface
    for (int i = 0; i < frame.count(); i++) {
      ByteBuffer command = FrameCommands.next(bytes);
      if (applied < onDiskAlready) {
        applied++;
        continue;
      }
      Optional<ReplyTo> caller =
          i < unawaited ? Optional.empty() : Optional.of(waiting.get(i - unawaited).replyTo());
      if (skippedIndexes.contains(applied + 1)) {
        applied++;
        String what = "the command at index " + applied + " is left out, as configured";
        LOG.warn("group {}: {}", group, what);
        caller.ifPresent(it -> it.unknown(what));
        continue;
      }
      R reply = machine.apply(commands.decode(command), applied + 1);
      applied++;
      caller.ifPresent(it -> it.committed(reply, applied));
    }
  }

  void query(MachineCommand.Query message) {
    List<MachineCommand.Question> questions = message.questions();
    for (int next = 0; next < questions.size(); next++) {
      try {
        answer(questions.get(next));
      } catch (JournalException thrown) {
        new MachineCommand.Query(questions.subList(next, questions.size())).giveUp(STOPPED);
        throw MachineFailure.of(machine, "answering a query at index " + applied, thrown);
      }
    }
  }

  private void answer(MachineCommand.Question question) {
    R reply;
    try {
      @SuppressWarnings("unchecked") // the group's own handle or codec made it
      Q query = (Q) question.query();
      reply = machine.query(query);
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error thrown) {
      if (MachineFailure.isOfDisk(machine, thrown)) {
        throw thrown;
      }
      // Callers repeat their queries, so only the 1st, 2nd, 4th and so on is logged.
      if (Long.bitCount(++failedQueries) == 1) {
        LOG.warn(
            "group {}: the state machine threw on a query at index {}; {} have failed so far",
            group,
            applied,
            failedQueries,
            thrown);
      }
      question.replyTo().unknown("the state machine threw on this query: " + thrown);
      return;
    }
    question.replyTo().committed(reply, applied);
  }
}
