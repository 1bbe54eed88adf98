package io.troupe.actors.internal.group.log;

import io.troupe.protocols.GroupId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Shares the memory that the logs of a node's replicas may take. Without that, hundreds of groups
 * would fill a small heap with what a lagging follower might need, and each full collection of it
 * would be a pause in which the node loses its groups. Thread-safe.
 */
public final class LogMemory {
  /** Enough for the frames that are on their way. */
  private static final long LEAST_BYTES = 256 << 10;

  private final Set<GroupId> groups = ConcurrentHashMap.newKeySet();
  private final long bytes;

  /**
   * @param bytes for all groups together, unless that is less than 256 KiB for each
   */
  public LogMemory(long bytes) {
    this.bytes = bytes;
  }

  /** Returns how many bytes of its log a group may have in memory now. */
  long shareOf(GroupId group) {
    groups.add(group);
    return Math.max(LEAST_BYTES, bytes / groups.size());
  }

  /** The group's replica has stopped. */
  void leave(GroupId group) {
    groups.remove(group);
  }
}
