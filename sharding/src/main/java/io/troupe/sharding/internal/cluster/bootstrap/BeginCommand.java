package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;

/**
 * An operator's command to begin a store.
 *
 * @param id random; the ring group stores that of the command which has founded the store
 * @param isForRestore whether the store stays closed until a backup is restored
 * @param result belongs to the caller
 */
record BeginCommand(long id, boolean isForRestore, CompletableFuture<AdminResult<Done>> result) {
  /** Returns the result of this command in a store that is founded. Restores may share a store. */
  AdminResult<Done> resultIn(RingState store) {
    if (store.getFoundedBy() == id || (isForRestore && store.getAwaitsRestore())) {
      return new AdminResult.Done<>(Done.getInstance());
    }
    return new AdminResult.Refused<>(
        store.getAwaitsRestore()
            ? "this cluster has a store that waits for a restore. Run `troupe backup restore"
                + " SOURCE`, or start all nodes again with empty data directories"
            : "this cluster has a store already, so nothing is to be done. Run `troupe init` once"
                + " and by hand, and not in each deployment");
  }
}
