package io.troupe.actors.internal.group.machine;

import io.troupe.actors.Codec;
import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.actors.spi.BlockedThreads;
import io.troupe.actors.spi.FrameCommands;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts a group's state machine: applies committed frames in order, answers queries, freezes and
 * restores the state, and replies to clients directly.
 *
 * <p>If the machine throws on a command, the group stops on this node: the command is committed,
 * and whether the other replicas throw too is not known here. People may decide to leave it out on
 * all. A query that throws changed nothing: only its asker is told, or else one bad query would
 * stop one leader after the other.
 *
 * <p>A state on disk that fails, in whichever call, stops the replica: for a pause if the disk has
 * failed, for good if the state is damaged.
 *
 * <p>Those who wait for what is not carried out any more are told that it is unknown.
 */
public final class MachineActor<C, Q, R> {
  /** The time between two looks at whether a state on disk has become durable. */
  private static final Duration CHECK_DURABLE = Duration.ofSeconds(1);

  /** Messages held while a snapshot is restored; the leader's windows keep it far below. */
  private static final int MAX_STASHED = 1_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(MachineActor.class);

  private static final String STOPPED = "the state machine's host stopped";

  /** The answer to callers of a group that was destroyed. */
  public static final String DESTROYED = "the group was destroyed";

  private final GroupId group;
  private final StateMachine<C, Q, R> machine;
  private final Codec<C> commands;
  private final ActorRef<ReplicaCommand> replica;
  private final ActorRef<SnapshotCommand> snapshots;
  private final ActorContext<MachineCommand> context;
  private final StashBuffer<MachineCommand> stash;
  private final @Nullable DiskStateMachine<C, Q, R> onDisk;
  private final Set<Long> skippedIndexes;
  private final Runnable done;
  private final UserCode userCode;
  private boolean wantsCompaction;
  private long compactable;
  private long applied;

  private MachineActor(
      ReplicatedGroup<C, Q, R> group,
      Set<Long> skippedIndexes,
      ActorRef<ReplicaCommand> replica,
      ActorRef<SnapshotCommand> snapshots,
      Runnable done,
      ActorContext<MachineCommand> context,
      StashBuffer<MachineCommand> stash) {
    this.group = group.id();
    this.skippedIndexes = skippedIndexes;
    this.done = done;
    this.userCode = new UserCode(group.id(), BlockedThreads.get(context.getSystem()));
    this.machine = group.machine().get();
    this.commands = group.commands();
    this.replica = replica;
    this.snapshots = snapshots;
    this.context = context;
    this.stash = stash;
    this.onDisk = machine instanceof DiskStateMachine<C, Q, R> disk ? disk : null;
    if (onDisk != null) {
      snapshots.tell(new SnapshotCommand.OnDisk(context.getSelf()));
      onDisk.watch(thrown -> replica.tell(failure("keeping its state", thrown)));
    }
    if (group.isOnDisk()) {
      replica.tell(new ReplicaCommand.StateOpened(onDisk == null ? 0 : onDisk.appliedIndex()));
    }
  }

  /**
   * Makes a machine's host.
   *
   * @param skippedIndexes commands that are left out, on every replica alike
   * @param done runs after every {@link MachineCommand.Apply} and {@link MachineCommand.Query}
   */
  public static <C, Q, R> Behavior<MachineCommand> create(
      ReplicatedGroup<C, Q, R> group,
      Set<Long> skippedIndexes,
      ActorRef<ReplicaCommand> replica,
      ActorRef<SnapshotCommand> snapshots,
      Runnable done) {
    return Behaviors.setup(
        context ->
            Behaviors.withStash(
                MAX_STASHED,
                stash -> {
                  try {
                    return new MachineActor<>(
                            group, skippedIndexes, replica, snapshots, done, context, stash)
                        .applying();
                  } catch (JournalException.Unavailable | JournalException.Damaged thrown) {
                    replica.tell(failure("opening its state", thrown));
                    return failed();
                  }
                }));
  }

  private Behavior<MachineCommand> applying() {
    return Behaviors.receive(MachineCommand.class)
        .onMessage(MachineCommand.Apply.class, apply -> work(() -> onApply(apply)))
        .onMessage(MachineCommand.Query.class, query -> work(() -> onQuery(query)))
        .onMessage(MachineCommand.TakeSnapshot.class, this::onTakeSnapshot)
        .onMessage(MachineCommand.CheckDurable.class, check -> compactIfDurable())
        .onMessage(MachineCommand.Freeze.class, this::onFreeze)
        .onMessage(MachineCommand.Restore.class, this::onRestore)
        .onMessage(MachineCommand.Compacted.class, this::onCompacted)
        .onMessage(MachineCommand.Destroy.class, destroy -> onDestroy())
        .build();
  }

  private Behavior<MachineCommand> onDestroy() {
    if (wantsCompaction) {
      replica.tell(new ReplicaCommand.StateDurable(applied));
    }
    try {
      if (onDisk != null) {
        onDisk.destroy();
      }
    } catch (RuntimeException | Error thrown) {
      return fail("deleting its state", thrown);
    }
    return destroyed();
  }

  /** The behavior when there is no state any more. Others that were away get an empty snapshot. */
  private Behavior<MachineCommand> destroyed() {
    SnapshotWriter empty = out -> {};
    return Behaviors.receive(MachineCommand.class)
        .onMessage(
            MachineCommand.TakeSnapshot.class,
            take -> {
              snapshots.tell(new SnapshotCommand.Save(take.position(), empty));
              return Behaviors.same();
            })
        .onMessage(
            MachineCommand.Freeze.class,
            freeze -> {
              snapshots.tell(
                  new SnapshotCommand.Frozen(freeze.position(), InputStream::nullInputStream));
              return Behaviors.same();
            })
        .onMessage(MachineCommand.Compacted.class, this::onCompacted)
        .onAnyMessage(
            late -> {
              late.giveUp(DESTROYED);
              if (late instanceof MachineCommand.Apply || late instanceof MachineCommand.Query) {
                done.run();
              }
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<MachineCommand> restoring() {
    return Behaviors.receive(MachineCommand.class)
        .onMessage(
            MachineCommand.Restored.class,
            restored -> {
              applied = restored.position().index();
              replica.tell(new ReplicaCommand.StateRestored());
              return stash.unstashAll(applying());
            })
        .onMessage(
            MachineCommand.RestoreFailed.class,
            failed ->
                stash.unstashAll(
                    fail("restoring the snapshot at " + failed.position(), failed.cause())))
        .onAnyMessage(
            other -> {
              stash.stash(other);
              return Behaviors.same();
            })
        .onSignal(
            PostStop.class,
            stop -> {
              stash.forEach(waiting -> waiting.giveUp(STOPPED));
              return Behaviors.same();
            })
        .build();
  }

  /** The behavior after a failure, until the replica, which was told, stops this actor. */
  private static Behavior<MachineCommand> failed() {
    return Behaviors.receive(MachineCommand.class)
        .onAnyMessage(
            late -> {
              late.giveUp(STOPPED);
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<MachineCommand> work(Supplier<Behavior<MachineCommand>> code) {
    Behavior<MachineCommand> next = userCode.run(code);
    done.run();
    return next;
  }

  private Behavior<MachineCommand> onApply(MachineCommand.Apply message) {
    int next = 0;
    for (Frame frame : message.frames()) {
      List<Request.Write> waiting = List.of();
      if (next < message.waiting().size()
          && message.waiting().get(next).firstIndex() == frame.firstIndex()) {
        waiting = message.waiting().get(next).requests();
        next++;
      }
      if (frame.firstIndex() != applied + 1) {
        message.giveUpAfter(applied, STOPPED);
        return fail("I8: " + frame + " after " + applied, new IllegalStateException("gap"));
      }
      ByteBuffer bytes = read(frame, message);
      try {
        apply(frame, bytes, waiting);
      } catch (RuntimeException | Error thrown) {
        message.giveUpAfter(applied, "the state machine failed at index " + (applied + 1));
        if (isOfDisk(thrown)) {
          return fail("applying index " + (applied + 1), thrown);
        }
        return fail(
            String.format(
                "applying index %d; deploy one that handles this command, or leave it out on all"
                    + " nodes: troupe.groups.%s.skip-indexes = [%d]",
                applied + 1, group, applied + 1),
            thrown);
      }
    }
    return commit();
  }

  private Behavior<MachineCommand> commit() {
    try {
      if (onDisk != null && onDisk.appliedIndex() < applied) {
        onDisk.commit(applied);
      }
      return Behaviors.same();
    } catch (RuntimeException | Error thrown) {
      return fail("storing the state at index " + applied, thrown);
    }
  }

  /** Returns the frame's commands. If they are on disk and cannot be read, this actor ends. */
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
    for (int i = 0; i < frame.count(); i++) {
      ByteBuffer command = FrameCommands.next(bytes);
      if (applied < onDiskAlready) {
        applied++;
        continue;
      }
      Optional<ReplyTo> caller =
          waiting.isEmpty() ? Optional.empty() : Optional.of(waiting.get(i).replyTo());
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

  private Behavior<MachineCommand> onQuery(MachineCommand.Query message) {
    List<MachineCommand.Question> questions = message.questions();
    for (int next = 0; next < questions.size(); next++) {
      try {
        answer(questions.get(next));
      } catch (JournalException thrown) {
        new MachineCommand.Query(questions.subList(next, questions.size())).giveUp(STOPPED);
        return fail("answering a query at index " + applied, thrown);
      }
    }
    return Behaviors.same();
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
      if (isOfDisk(thrown)) {
        throw thrown;
      }
      LOG.warn("group {}: the state machine threw on a query at index {}", group, applied, thrown);
      question.replyTo().unknown("the state machine threw on this query: " + thrown);
      return;
    }
    question.replyTo().committed(reply, applied);
  }

  private Behavior<MachineCommand> onTakeSnapshot(MachineCommand.TakeSnapshot message) {
    if (onDisk != null) {
      wantsCompaction = true;
      return compactIfDurable();
    }
    try {
      snapshots.tell(new SnapshotCommand.Save(message.position(), machine.snapshot()));
    } catch (RuntimeException | Error thrown) {
      return fail("freezing the state at index " + applied, thrown);
    }
    return Behaviors.same();
  }

  /** A state on disk is its own snapshot, as far as it would survive a crash. */
  private Behavior<MachineCommand> compactIfDurable() {
    if (wantsCompaction && onDisk != null) {
      long durable;
      try {
        durable = Math.min(applied, onDisk.durableIndex());
      } catch (JournalException.Unavailable | JournalException.Damaged thrown) {
        return fail("storing the state at index " + applied, thrown);
      }
      if (durable > compactable) {
        wantsCompaction = false;
        compactable = durable;
        replica.tell(new ReplicaCommand.StateDurable(durable));
      } else {
        context.scheduleOnce(CHECK_DURABLE, context.getSelf(), new MachineCommand.CheckDurable());
      }
    }
    return Behaviors.same();
  }

  private Behavior<MachineCommand> onFreeze(MachineCommand.Freeze message) {
    try {
      DiskStateMachine<C, Q, R> disk =
          Objects.requireNonNull(onDisk, "only a state on disk is frozen to be sent");
      snapshots.tell(new SnapshotCommand.Frozen(message.position(), disk.freeze()));
    } catch (RuntimeException | Error thrown) {
      return fail("freezing the state at index " + applied, thrown);
    }
    return Behaviors.same();
  }

  private Behavior<MachineCommand> onRestore(MachineCommand.Restore message) {
    if (onDisk != null && onDisk.appliedIndex() >= message.position().index()) {
      applied = message.position().index();
      try {
        if (onDisk.durableIndex() >= applied) { // else a crash could take the state away
          snapshots.tell(new SnapshotCommand.Prune(applied + 1, 0));
        }
      } catch (JournalException.Unavailable | JournalException.Damaged thrown) {
        return fail("storing the state at index " + applied, thrown);
      }
      replica.tell(new ReplicaCommand.StateRestored());
      return Behaviors.same();
    }
    snapshots.tell(new SnapshotCommand.Restore(message.position(), machine, context.getSelf()));
    return restoring();
  }

  private Behavior<MachineCommand> onCompacted(MachineCommand.Compacted message) {
    snapshots.tell(message.what());
    return Behaviors.same();
  }

  private Behavior<MachineCommand> fail(String doing, Throwable thrown) {
    if (isOfDisk(thrown)) {
      replica.tell(failure(doing, thrown));
    } else {
      String who = thrown instanceof IOException ? "the replica" : "the state machine";
      replica.tell(new ReplicaCommand.Failed(who + " failed " + doing, thrown, true));
    }
    return failed();
  }

  /** Returns whether a state on disk has failed, whatever the command or query was. */
  private boolean isOfDisk(Throwable thrown) {
    return onDisk != null
        && (thrown instanceof JournalException.Unavailable
            || thrown instanceof JournalException.Damaged);
  }

  /** A disk that fails may work again; damage stays. */
  private static ReplicaCommand.Failed failure(String doing, Throwable thrown) {
    boolean mayPass = thrown instanceof JournalException.Unavailable;
    return new ReplicaCommand.Failed("the state machine failed " + doing, thrown, !mayPass);
  }
}
