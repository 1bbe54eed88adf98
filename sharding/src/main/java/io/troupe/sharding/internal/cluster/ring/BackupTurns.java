package io.troupe.sharding.internal.cluster.ring;

import io.troupe.sharding.internal.proto.ring.BackupState;
import io.troupe.sharding.internal.proto.ring.BeginBackup;
import io.troupe.sharding.internal.proto.ring.EndBackup;
import io.troupe.sharding.internal.proto.ring.RingState;

/** The commands of the ring group by which one backup runs at a time. */
final class BackupTurns {
  private BackupTurns() {}

  static RingState begin(RingState state, BeginBackup begin) {
    BackupState backups = state.getBackups();
    return backups.hasRunning() && !backups.getRunning().equals(begin.getReplaces())
        ? state
        : state.toBuilder().setBackups(backups.toBuilder().setRunning(begin.getRun())).build();
  }

  static RingState end(RingState state, EndBackup end) {
    if (!state.getBackups().getRunning().equals(end.getRun())) {
      return state;
    }
    if (end.getGoesOn()) {
      return state.toBuilder()
          .setBackups(state.getBackups().toBuilder().setLastGood(end.getGood()))
          .build();
    }
    BackupState.Builder next = state.getBackups().toBuilder().clearRunning();
    if (end.hasGood()) {
      next.setLastGood(end.getGood()).clearFailure();
    } else if (end.hasFailure()) {
      next.setFailure(end.getFailure());
    }
    return state.toBuilder().setBackups(next).build();
  }
}
