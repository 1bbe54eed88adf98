package io.troupe.sharding.internal.cluster.ring;

import io.troupe.sharding.internal.common.Majority;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when other nodes answer for another store than the one in this node's data directory. A
 * store is identified by the time at which it was founded. Belongs to the coordinator.
 */
final class StoreIdentity {
  private static final Logger LOG = LoggerFactory.getLogger(StoreIdentity.class);

  private boolean hasLogged;

  /** Returns whether two states belong to different stores. */
  static boolean differs(RingState own, RingState other) {
    return own.getFoundedMillis() != 0
        && other.getFoundedMillis() != 0
        && own.getFoundedMillis() != other.getFoundedMillis();
  }

  /**
   * Logs the conflict, and returns whether this node must stop: most of the ring group's voters
   * that it knows belong to the other store. Otherwise the node that answered may have the wrong
   * directory.
   *
   * @param isConfirmed whether the ring group has confirmed {@code own} since this node started
   */
  boolean mustStop(RingState own, RingState other, boolean isConfirmed) {
    boolean stops =
        !isConfirmed && Majority.of(RingRecords.voters(own), RingRecords.voters(other)::contains);
    if (stops || !hasLogged) {
      LOG.error(
          "The troupe.data-dir of this node belongs to a store that was founded at {}, but {}"
              + " answer for one that was founded at {}. {}",
          Instant.ofEpochMilli(own.getFoundedMillis()),
          RingRecords.voters(other),
          Instant.ofEpochMilli(other.getFoundedMillis()),
          stops
              ? "This node ends: give it its own directory, or an empty one"
              : "They are ignored: check the data directories of this node and of those");
    }
    hasLogged = true;
    return stops;
  }
}
