package io.troupe.sharding.spi;

import io.troupe.protocols.NodeId;
import java.util.List;

/**
 * One node of the store, by the report that it gave up to five seconds ago.
 *
 * @param replicas how many it shall have, of shards and the ring group; without those that are
 *     moving to it
 * @param notCounting how many of these the groups cannot rely on: away, stopped, lost, being
 *     rebuilt, or seconds behind
 * @param lagEntries the most committed entries that one of its replicas lacks
 * @param freeBytes of the file system of its data directory
 * @param totalBytes the size of that; 0 if it is not known
 * @param problems the lines of {@link io.troupe.sharding.ring.Health#ofNodes} about this node
 */
public record NodeHealth(
    NodeId node,
    State state,
    int replicas,
    int notCounting,
    long lagEntries,
    long freeBytes,
    long totalBytes,
    List<String> problems) {
  /** The stage of a node's run. */
  public enum State {
    STARTING,
    READY,
    NOT_READY,
    STOPPING,
    /** This node does not reach it. It may still run. */
    AWAY,
    /** It is reachable, and has not reported. */
    UNKNOWN
  }

  public NodeHealth {
    problems = List.copyOf(problems);
  }
}
