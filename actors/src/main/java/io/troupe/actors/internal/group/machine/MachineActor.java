package io.troupe.actors.internal.group.machine;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.StateMachine;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.LogPosition;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;

/**
 * Runs a group's state machine. It holds all work while a snapshot is restored, and stops its
 * replica if the machine fails: for a pause if a disk has failed, else for good.
 */
final class MachineActor {
  /** Messages held while a snapshot is restored; the leader's windows keep it far below. */
  private static final int MAX_STASHED = 1_000_000;

  private final MachineRunner<?, ?, ?> runner;
  private final MachineSnapshots snapshots;
  private final SlowMachineWarning slowness;
  private final ActorRef<ReplicaCommand> replica;
  private final ActorRef<SnapshotCommand> files;
  private final LongSupplier nanoTime;
  private final LongConsumer done;
  private final StashBuffer<MachineCommand> stash;

  private <C, Q, R> MachineActor(
      ReplicatedGroup<C, Q, R> group,
      Set<Long> skippedIndexes,
      ActorRef<ReplicaCommand> replica,
      ActorRef<SnapshotCommand> files,
      LongSupplier nanoTime,
      LongConsumer done,
      ActorContext<MachineCommand> actor,
      StashBuffer<MachineCommand> stash) {
    StateMachine<C, Q, R> machine = group.machine().get();
    this.runner = new MachineRunner<>(group.id(), machine, group.commands(), skippedIndexes);
    this.snapshots = new MachineSnapshots(machine, actor, replica, files);
    this.slowness = new SlowMachineWarning(group.id());
    this.replica = replica;
    this.files = files;
    this.nanoTime = nanoTime;
    this.done = done;
    this.stash = stash;
    snapshots.open(group.isOnDisk());
  }

  /**
   * Makes the actor.
   *
   * @param skippedIndexes commands that are left out, on every replica alike
   * @param done gets the pause between writes, in nanoseconds, after every {@link
   *     MachineCommand.Apply} and {@link MachineCommand.Query}
   */
  static Behavior<MachineCommand> create(
      ReplicatedGroup<?, ?, ?> group,
      Set<Long> skippedIndexes,
      ActorRef<ReplicaCommand> replica,
      ActorRef<SnapshotCommand> files,
      LongSupplier nanoTime,
      LongConsumer done) {
    return Behaviors.setup(actor ->
        Behaviors.withStash(
            MAX_STASHED,
            stash -> {
              try {
                return new MachineActor(
                        group, skippedIndexes, replica, files, nanoTime, done, actor, stash)
                    .running();
              } catch (JournalException.Unavailable | JournalException.Damaged thrown) {
                return fail(replica, MachineFailure.ofDisk("opening its state", thrown));
              }
            }));
  }

  private Behavior<MachineCommand> running() {
    return Behaviors.receive((_, command) -> {
      long startedNanos = nanoTime.getAsLong();
      Behavior<MachineCommand> next = handle(command);
      if (isBatch(command)) {
        slowness.batchTook(Duration.ofNanos(nanoTime.getAsLong() - startedNanos));
        done.accept(runner.writePauseNanos());
      }
      return next;
    });
  }

  private static boolean isBatch(MachineCommand command) {
    return command instanceof MachineCommand.Apply || command instanceof MachineCommand.Query;
  }

  private Behavior<MachineCommand> handle(MachineCommand command) {
    try {
      switch (command) {
        case MachineCommand.Apply apply -> runner.apply(apply);
        case MachineCommand.Query query -> runner.query(query);
        case MachineCommand.TakeSnapshot take -> snapshots.take(take.position(), runner.applied());
        case MachineCommand.CheckDurable _ -> snapshots.onCheckDue(runner.applied());
        case MachineCommand.Freeze freeze -> snapshots.freeze(freeze.position(), runner.applied());
        case MachineCommand.Compacted compacted -> files.tell(compacted.what());
        case MachineCommand.Restore restore -> {
          if (!snapshots.restore(restore.position())) {
            return restoring();
          }
          restoredAt(restore.position());
        }
        case MachineCommand.Destroy _ -> {
          snapshots.destroy(runner.applied());
          return Behaviors.receive((_, message) -> handleDestroyed(message));
        }
        default -> {
          return Behaviors.unhandled();
        }
      }
      return Behaviors.same();
    } catch (MachineFailure failure) {
      return fail(replica, failure);
    }
  }

  private void restoredAt(LogPosition position) {
    runner.restoredAt(position.index());
    snapshots.restoredAt(position);
    replica.tell(new MachineReply.Restored());
  }

  private Behavior<MachineCommand> restoring() {
    return Behaviors.receive(MachineCommand.class)
        .onMessage(
            MachineCommand.Restored.class,
            restored -> {
              try {
                restoredAt(restored.position());
              } catch (MachineFailure failure) {
                return stash.unstashAll(fail(replica, failure));
              }
              return stash.unstashAll(running());
            })
        .onMessage(
            MachineCommand.RestoreFailed.class,
            failed -> stash.unstashAll(fail(replica, snapshots.failure(failed))))
        .onAnyMessage(other -> {
          stash.stash(other);
          return Behaviors.same();
        })
        .onSignal(
            PostStop.class,
            stop -> {
              stash.forEach(waiting -> waiting.giveUp(MachineRunner.STOPPED));
              return Behaviors.same();
            })
        .build();
  }

  /** There is no state any more. Replicas that were away get an empty snapshot. */
  private Behavior<MachineCommand> handleDestroyed(MachineCommand command) {
    switch (command) {
      case MachineCommand.TakeSnapshot take ->
          files.tell(new SnapshotCommand.Save(take.position(), _ -> {}));
      case MachineCommand.Freeze freeze ->
          files.tell(
              new SnapshotCommand.Frozen(freeze.position(), InputStream::nullInputStream, 0));
      case MachineCommand.Compacted compacted -> files.tell(compacted.what());
      case MachineCommand.Apply _, MachineCommand.Query _ -> {
        command.giveUp(ReplicaMachine.DESTROYED);
        done.accept(0);
      }
      case MachineCommand.CheckDurable _,
          MachineCommand.Restore _,
          MachineCommand.Destroy _,
          MachineCommand.Restored _,
          MachineCommand.RestoreFailed _ -> {}
    }
    return Behaviors.same();
  }

  /** Tells the replica, and returns the behavior until that stops this actor. */
  private static Behavior<MachineCommand> fail(
      ActorRef<ReplicaCommand> replica, MachineFailure failure) {
    replica.tell(failure.toReplica());
    return Behaviors.receive((_, late) -> {
      late.giveUp(MachineRunner.STOPPED);
      return Behaviors.same();
    });
  }
}
