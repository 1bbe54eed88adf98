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
  /** Gives back what the replica has of the node's limits. May be called again. */
  void release() {
    catchUp.release();
    log.close();
  }
}
