package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;

/**
 * The promises for one ballot, under the former name.
 *
 * @deprecated Use {@link BallotPromises}.
 */
@Deprecated
public final class Promises<V> {
  private final BallotPromises<V> promises = new BallotPromises<>();

  public void add(NodeId from, LastAccepted<V> lastAccepted) {
    promises.add(from, lastAccepted);
  }

  public boolean isFrom(NodeId node) {
    return promises.isFrom(node);
  }

  public boolean isQuorumOf(QuorumSystem quorums) {
    return promises.isQuorumOf(quorums.toQuorums());
  }

  public LastAccepted<V> highest() {
    return promises.highest();
  }

  public int count() {
    return promises.count();
  }
}
