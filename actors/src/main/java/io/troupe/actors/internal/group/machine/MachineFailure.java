package io.troupe.actors.internal.group.machine;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.StateMachine;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.LogPosition;
import java.io.IOException;

/** The state machine cannot go on, so its replica must stop. */
final class MachineFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient ReplicaCommand toReplica;

  private MachineFailure(String what, Throwable cause, boolean isFinal) {
    super(what, cause);
    this.toReplica = new ReplicaCommand.Failed(what, cause, isFinal);
  }

  private MachineFailure(MachineReply.CopyNeeded needed) {
    super("the state machine needs a snapshot transfer");
    this.toReplica = needed;
  }

  /** Returns the failure for a {@link CopyNeededException} in the frame that ends there. */
  static MachineFailure untilCopyAt(LogPosition position) {
    return new MachineFailure(new MachineReply.CopyNeeded(position));
  }

  /**
   * Returns the failure of a state on disk. A disk that fails may work again; damage stays.
   *
   * @param doing as {@code opening its state}
   */
  static MachineFailure ofDisk(String doing, Throwable cause) {
    boolean mayPass = cause instanceof JournalException.Unavailable;
    return new MachineFailure("the state machine failed " + doing, cause, !mayPass);
  }

  /** Returns the failure for whatever {@code machine} threw. Only one of its disk may pass. */
  static MachineFailure of(StateMachine<?, ?, ?> machine, String doing, Throwable cause) {
    if (isOfDisk(machine, cause)) {
      return ofDisk(doing, cause);
    }
    String who = cause instanceof IOException ? "the replica" : "the state machine";
    return new MachineFailure(who + " failed " + doing, cause, true);
  }

  /** Returns whether a state on disk has failed, whatever the command or query was. */
  static boolean isOfDisk(StateMachine<?, ?, ?> machine, Throwable cause) {
    return machine instanceof DiskStateMachine
        && (cause instanceof JournalException.Unavailable
            || cause instanceof JournalException.Damaged);
  }

  /** Returns the message that tells the replica. */
  ReplicaCommand toReplica() {
    return toReplica;
  }
}
