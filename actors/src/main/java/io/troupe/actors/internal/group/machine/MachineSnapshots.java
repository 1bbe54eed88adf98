package io.troupe.actors.internal.group.machine;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.StateMachine;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.actors.spi.SizedState;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.LogPosition;
import java.time.Duration;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/**
 * Takes snapshots of a state machine, and has it restored from them. A state on disk is its own
 * snapshot, as far as it would survive a crash. Its methods throw {@link MachineFailure}.
 */
final class MachineSnapshots {
  /** The time between two looks at whether a state on disk has become durable. */
  private static final Duration CHECK_DURABLE = Duration.ofSeconds(1);

  private final StateMachine<?, ?, ?> machine;
  private final @Nullable DiskStateMachine<?, ?, ?> onDisk;
  private final ActorContext<MachineCommand> actor;
  private final ActorRef<ReplicaCommand> replica;
  private final ActorRef<SnapshotCommand> files;
  private boolean wantsCompaction;
  private long compactable;
  private boolean isCheckScheduled;

  /** The index of a snapshot whose file is needed until the state on disk is durable; else 0. */
  private long restoredIndex;

  MachineSnapshots(
      StateMachine<?, ?, ?> machine,
      ActorContext<MachineCommand> actor,
      ActorRef<ReplicaCommand> replica,
      ActorRef<SnapshotCommand> files) {
    this.machine = machine;
    this.onDisk = machine instanceof DiskStateMachine<?, ?, ?> disk ? disk : null;
    this.actor = actor;
    this.replica = replica;
    this.files = files;
  }

  /**
   * Begins to watch a state on disk, and tells the replica how far it has come.
   *
   * @param isExpected whether the replica waits to be told
   */
  void open(boolean isExpected) {
    if (onDisk != null) {
      ActorRef<MachineCommand> self = actor.getSelf();
      files.tell(new SnapshotCommand.OnDisk(at -> self.tell(new MachineCommand.Freeze(at))));
      onDisk.watch(
          thrown -> replica.tell(MachineFailure.ofDisk("keeping its state", thrown).toReplica()));
    }
    if (isExpected) {
      replica.tell(
          new MachineReply.Opened(onDisk == null ? 0 : onDisk.appliedIndex(), sizeBytes()));
    }
  }

  /** Has the state saved, which is that after {@code position}. */
  void take(LogPosition position, long applied) {
    if (onDisk != null) {
      wantsCompaction = true;
      checkDurable(applied);
      return;
    }
    try {
      files.tell(new SnapshotCommand.Save(position, machine.snapshot()));
    } catch (RuntimeException | Error thrown) {
      throw MachineFailure.of(machine, "freezing the state at index " + applied, thrown);
    }
  }

  /** Has the file of a snapshot deleted as soon as a crash cannot take a state on disk away. */
  void restoredAt(LogPosition position) {
    if (onDisk != null) {
      restoredIndex = position.index();
      checkDurable(restoredIndex);
    }
  }

  /** Takes a {@link MachineCommand.CheckDurable}. */
  void onCheckDue(long applied) {
    isCheckScheduled = false;
    checkDurable(applied);
  }

  /** Frees the log and the file that a durable state on disk does not need, or looks later. */
  private void checkDurable(long applied) {
    if (onDisk == null || !awaitsDurability()) {
      return;
    }
    long durable = Math.min(applied, durableIndex(onDisk, applied));
    if (restoredIndex > 0 && durable >= restoredIndex) {
      files.tell(new SnapshotCommand.Prune(restoredIndex + 1, 0));
      restoredIndex = 0;
    }
    if (wantsCompaction && durable > compactable) {
      wantsCompaction = false;
      compactable = durable;
      replica.tell(new MachineReply.Durable(durable, sizeBytes()));
    }
    if (awaitsDurability() && !isCheckScheduled) {
      isCheckScheduled = true;
      actor.scheduleOnce(CHECK_DURABLE, actor.getSelf(), new MachineCommand.CheckDurable());
    }
  }

  private boolean awaitsDurability() {
    return wantsCompaction || restoredIndex > 0;
  }

  private long sizeBytes() {
    try {
      return machine instanceof SizedState sized ? sized.sizeBytes() : 0;
    } catch (JournalException unreadable) {
      return 0; // the machine's next step meets that, too
    }
  }

  private static long durableIndex(DiskStateMachine<?, ?, ?> disk, long applied) {
    try {
      return disk.durableIndex();
    } catch (JournalException.Unavailable | JournalException.Damaged thrown) {
      throw MachineFailure.ofDisk("storing the state at index " + applied, thrown);
    }
  }

  /** Has a state on disk sent as the snapshot at {@code position}. */
  void freeze(LogPosition position, long applied) {
    try {
      DiskStateMachine<?, ?, ?> disk =
          Objects.requireNonNull(onDisk, "only a state on disk is frozen to be sent");
      long guessedBytes = sizeBytes();
      files.tell(new SnapshotCommand.Frozen(position, disk.freeze(), guessedBytes));
    } catch (RuntimeException | Error thrown) {
      throw MachineFailure.of(machine, "freezing the state at index " + applied, thrown);
    }
  }

  /**
   * Has the state replaced by the snapshot at {@code position}.
   *
   * @return whether a state on disk has come as far already. If not, the actor gets {@link
   *     MachineCommand.Restored} or {@link MachineCommand.RestoreFailed}
   */
  boolean restore(LogPosition position) {
    if (onDisk != null && onDisk.appliedIndex() >= position.index()) {
      return true;
    }
    ActorRef<MachineCommand> self = actor.getSelf();
    files.tell(
        new SnapshotCommand.Restore(
            position,
            machine,
            () -> self.tell(new MachineCommand.Restored(position)),
            cause -> self.tell(new MachineCommand.RestoreFailed(position, cause))));
    return false;
  }

  /** Returns the failure of a snapshot that could not be restored. */
  MachineFailure failure(MachineCommand.RestoreFailed failed) {
    return MachineFailure.of(
        machine, "restoring the snapshot at " + failed.position(), failed.cause());
  }

  /** Deletes a state on disk, because the group was destroyed. */
  void destroy(long applied) {
    if (wantsCompaction) {
      replica.tell(new MachineReply.Durable(applied, 0));
    }
    try {
      if (onDisk != null) {
        onDisk.destroy();
      }
    } catch (RuntimeException | Error thrown) {
      throw MachineFailure.of(machine, "deleting its state", thrown);
    }
  }
}
