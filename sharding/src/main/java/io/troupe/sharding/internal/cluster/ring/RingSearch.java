package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ring group when the voters that this node knows do not answer: they may all have left
 * while this node was away. A peer must first say which store it belongs to, as a peer of another
 * store would name its own leader. Belongs to the coordinator.
 */
final class RingSearch {
  private @Nullable NodeId asked;

  /** Returns the peer to ask for its store. The peers that are not known as voters take turns. */
  Optional<NodeId> nextPeer(RingState own, Set<NodeId> peers) {
    if (!own.hasTable()) {
      return Optional.empty();
    }
    NavigableSet<NodeId> others = new TreeSet<>(peers);
    RingRecords.voters(own).forEach(others::remove);
    Optional<NodeId> next =
        Optional.ofNullable(asked).map(others::higher).or(() -> others.stream().findFirst());
    asked = next.orElse(null);
    return next;
  }

  /** Returns whether an answer is about this node's store, and names further voters. */
  static boolean namesOtherVoters(RingState own, KnownStore answer) {
    return own.hasTable()
        && answer.foundedMillis() == own.getFoundedMillis()
        && !RingRecords.voters(own).containsAll(answer.voters());
  }
}
