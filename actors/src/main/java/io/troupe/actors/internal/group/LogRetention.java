package io.troupe.actors.internal.group;

import io.troupe.actors.spi.LogRoom;
import io.troupe.protocols.raft.RaftInput;

/**
 * Says how much log a state on disk keeps for members that lack it. The log follows the state's
 * size only as far as the user has left the limits to Troupe.
 *
 * @param isRetainedSet whether the user has set {@code retained-bytes}
 * @param isMaxSet whether the user has set {@code max-log-bytes}
 */
public record LogRetention(boolean isRetainedSet, boolean isMaxSet) {
  /** A byte of log costs a replica about as much as four bytes of a copy. */
  private static final int STATES_PER_LOG_OF_ABSENT = 4;

  /**
   * A copy is quicker than any load that a node can sustain, so less log than state is written
   * meanwhile. The rest is for a copy that yields to callers.
   */
  private static final int LOGS_OF_COPY_PER_STATE = 4;

  public RaftInput.LimitLog limits(long stateBytes, LogRoom room) {
    return new RaftInput.LimitLog(
        isRetainedSet || room != LogRoom.AMPLE ? 0 : stateBytes / STATES_PER_LOG_OF_ABSENT,
        isMaxSet || room == LogRoom.SHORT ? 0 : stateBytes * LOGS_OF_COPY_PER_STATE);
  }
}
