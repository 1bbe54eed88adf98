package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.log.ReplicaLog;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import io.troupe.actors.internal.group.snapshot.ReplicaSnapshots;

/**
 * The stores of one replica, each behind a child actor, and its permit to fill them from a leader.
 */
record ReplicaData(
    ReplicaLog log,
    ReplicaSnapshots snapshots,
    ReplicaMachine machine,
    CatchUpPermits.Permit catchUp) {
  /** Returns whether the entries up to {@code index} and the snapshots before it are deleted. */
  boolean hasDropped(long index) {
    return log.deletedUpTo() >= index && snapshots.prunedBefore() >= index;
  }

  /** Gives back what the replica has of the node's limits. May be called again. */
  void release() {
    catchUp.release();
    log.close();
  }
}
