package io.troupe.actors.internal.group;

import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;

/** One group as one node sees it: its name, its settings, and the node's clock. */
public record GroupContext(
    GroupId group, NodeId self, ReplicaSettings settings, Surroundings surroundings) {
  /** Returns the time of the node's monotonic clock, in nanoseconds. */
  public long now() {
    return surroundings.nanoTime();
  }

  public long electionTimeoutNanos() {
    return settings.raft().electionTimeoutNanos();
  }

  public long heartbeatIntervalNanos() {
    return settings.raft().heartbeatIntervalNanos();
  }

  /** Returns how long a request may wait for its outcome. */
  public long requestTimeoutNanos() {
    return settings.requests().timeoutNanos();
  }

  /** Returns whether a queue whose oldest work has waited so long should be given more. */
  public boolean isShortWait(long nanos) {
    return nanos < requestTimeoutNanos() / 10;
  }
}
