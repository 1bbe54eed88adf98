package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the nodes that stay, if some cannot be in one Pekko Cluster until one of them restarts.
 * Two nodes are apart if one has quarantined the other, or does not have it as a member. A node
 * that has joined no cluster can join either side. The same reports give the same choice. Pure.
 */
record Sides(StoreView store, Map<NodeId, PeerReport> reports) {
  /** Returns the reporting nodes that are apart from a node. */
  Set<NodeId> apartFrom(NodeId node) {
    return reports.keySet().stream()
        .filter(other -> excludes(node, other) || excludes(other, node))
        .collect(Collectors.toSet());
  }

  /**
   * Returns reporting nodes of which no two are apart. It leaves out one node after the other:
   * first those that are apart from a quorum, then the one that is apart from most, and of two the
   * excluded one, which may have been removed.
   */
  Set<NodeId> staying() {
    Map<NodeId, Set<NodeId>> apart = new HashMap<>();
    reports.keySet().forEach(node -> apart.put(node, apartFrom(node)));
    Set<NodeId> againstQuorum = new HashSet<>();
    apart.forEach((node, others) -> {
      if (store.isQuorum(others::contains)) {
        againstQuorum.add(node);
      }
    });
    Comparator<Map.Entry<NodeId, Set<NodeId>>> order =
        Comparator.<Map.Entry<NodeId, Set<NodeId>>, Boolean>comparing(
                it -> againstQuorum.contains(it.getKey()))
            .thenComparingInt(it -> it.getValue().size())
            .thenComparing(it -> it.getValue().stream().anyMatch(by -> excludes(by, it.getKey())))
            .thenComparing(Map.Entry::getKey);
    while (true) {
      Optional<NodeId> next =
          apart.entrySet().stream()
              .filter(it -> !it.getValue().isEmpty())
              .max(order)
              .map(Map.Entry::getKey);
      if (next.isEmpty()) {
        return apart.keySet();
      }
      apart.remove(next.get());
      apart.values().forEach(others -> others.remove(next.get()));
    }
  }

  private boolean excludes(NodeId by, NodeId node) {
    PeerReport one = reports.get(by);
    PeerReport other = reports.get(node);
    if (one == null || other == null || one.lowestMember() == 0 || other.lowestMember() == 0) {
      return false;
    }
    return other.quarantinedBy().contains(by) || one.outsiders().contains(node);
  }
}
