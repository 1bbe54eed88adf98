package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import io.troupe.protocols.NodeId;

/**
 * Lets a node limit the log that its leaders send to followers that have missed it. A leader asks
 * here before each message that begins with a committed frame, for which no client waits.
 */
@InternalApi
@FunctionalInterface
public interface CopyPermit {
  /** Never makes a leader wait. */
  CopyPermit ALWAYS = (to, bytes) -> true;

  /**
   * Returns whether so many bytes may be sent now. If not, the leader asks again after the
   * follower's next answer, and after {@link RaftInput.CopyPermitted}. Must not block.
   */
  boolean tryAcquire(NodeId to, long bytes);
}
