package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.LogPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state that a replica finds when it starts: snapshots, and a machine's own state on disk. */
final class StoredState {
  private final boolean isOnDisk;
  private @Nullable List<LogPosition> snapshots;
  private long appliedIndex = -1;

  StoredState(boolean isOnDisk) {
    this.isOnDisk = isOnDisk;
  }

  void snapshotsAre(List<LogPosition> positions) {
    snapshots = positions;
  }

  void machineHas(long index) {
    appliedIndex = index;
  }

  /** Returns whether the snapshots and the state machine have said what they have. */
  boolean isKnown() {
    return snapshots != null && (!isOnDisk || appliedIndex >= 0);
  }

  /**
   * Returns whether the machine can be brought to {@code position}. One in memory is taken to: only
   * a state on disk can be asked of the leader, and a missing file is reported when it is read.
   */
  boolean reaches(LogPosition position) {
    return !isOnDisk
        || appliedIndex >= position.index()
        || (snapshots != null && snapshots.contains(position));
  }

  /** Returns the failure of the only replica of a group, if it does not reach {@code position}. */
  ReplicaCommand.Failed lostForGood(LogPosition position) {
    String what =
        "it ends at index %d, the log begins after %d, and there is no other replica: restore the data directory from a backup"
            .formatted(appliedIndex, position.index());
    return new ReplicaCommand.Failed(
        "the state on disk is lost", new JournalException.Damaged(what), true);
  }
}
