package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;

/**
 * Stands beside every message between replicas, and says who speaks. A node whose disk was lost
 * begins another log, and nothing that it promised before binds it any more: so its answers do not
 * count as those of the member that it was. Two groups of one name, which were bootstrapped by
 * mistake, do not hear each other.
 *
 * @param group see {@link Members#group}; 0 if the sender's log is empty
 * @param log the sender's log, named by the incarnation in which it was begun
 * @param incarnation the sender's life
 */
@InternalApi
public record RaftHeader(long group, long log, long incarnation) {
  public RaftHeader {
    if (group < 0 || log < 0 || incarnation < 0) {
      throw new IllegalArgumentException(
          "invalid header of a Raft message: group "
              + group
              + ", log "
              + log
              + ", incarnation "
              + incarnation);
    }
  }
}
