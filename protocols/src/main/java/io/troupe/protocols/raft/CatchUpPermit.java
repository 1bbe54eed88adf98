package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;

/**
 * Lets a node limit how many of its replicas fetch a whole state at the same time. A replica whose
 * log is empty, or whose state is lost, asks here each time before it asks its leader. So does one
 * with a {@linkplain RaftInput.LimitLog large state} that its leader offers a snapshot.
 */
@InternalApi
@FunctionalInterface
public interface CatchUpPermit {
  /** Never makes a replica wait. */
  CatchUpPermit ALWAYS = nowNanos -> true;

  /** Returns whether the replica may fetch the state now. Must not block. */
  boolean tryAcquire(long nowNanos);
}
