package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.common.Majority;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether a first seed node that knows a store, and has found no member, forms a cluster.
 */
final class Forming {
  private Forming() {}

  /**
   * Returns whether no peer can be a member of a Pekko Cluster that the store should be in.
   *
   * @param outside the addresses that have just answered that they are no members
   * @param isGatewayRunning if not, this node cannot find nodes that are no seed nodes
   * @param hasWaited whether a node that runs has had ample time to answer
   */
  static boolean isSafe(
      StoreView store,
      List<String> otherSeeds,
      Set<String> outside,
      boolean isGatewayRunning,
      boolean hasWaited) {
    Predicate<NodeId> isOutside =
        node ->
            store.hears(node)
                || outside.stream().anyMatch(address -> LocalNode.isNamedAfter(node, address));
    boolean areSeedsOutside = outside.containsAll(otherSeeds);
    if (!outside.containsAll(store.peers().values())) {
      return false;
    } else if (areSeedsOutside && store.nodes().stream().allMatch(isOutside)) {
      return true;
    }
    return hasWaited
        && (Majority.of(store.placement().ringVoters(), isOutside)
            || (areSeedsOutside && !isGatewayRunning));
  }
}
