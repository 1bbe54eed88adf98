package io.troupe.actors.internal.group.replica;

import io.troupe.protocols.GroupId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Numbers the starts of a node's replicas. Peers ignore a replica whose incarnation is lower than
 * one that they have heard, and a deleted replica has no log that remembers the last one. So the
 * numbers count up from the node's incarnation, whatever the time of day does. Thread-safe.
 */
public final class ReplicaIncarnations {
  private final long ofNode;

  /** One number for each group that has had a replica here in this run. */
  private final Map<GroupId, Long> latest = new ConcurrentHashMap<>();

  public ReplicaIncarnations(long ofNode) {
    this.ofNode = ofNode;
  }

  /** Returns a number above {@code stored}, and above all that this group has got. */
  long next(GroupId group, long stored) {
    return latest.merge(
        group, Math.max(stored + 1, ofNode), (last, lowest) -> Math.max(last + 1, lowest));
  }
}
