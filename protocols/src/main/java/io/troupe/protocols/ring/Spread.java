package io.troupe.protocols.ring;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells how evenly something is spread over members.
 *
 * @param counts how many items each node has; 0 for a member that has none
 * @param maxToShare the largest ratio of a node's count to its weighted share; 1 is perfect. With
 *     equal weights it is max/mean
 */
public record Spread(Map<NodeId, Integer> counts, double maxToShare) {
  public Spread {
    counts = Map.copyOf(counts);
  }

  /** Returns how many this node has; 0 if it is no member. */
  public int countOf(NodeId node) {
    return counts.getOrDefault(node, 0);
  }

  /** Counts the nodes in {@code holders}, all of them members. */
  public static Spread of(Collection<RingMember> members, Iterable<NodeId> holders) {
    Map<NodeId, Integer> counts = new HashMap<>();
    members.forEach(member -> counts.put(member.node(), 0));
    long total = 0;
    for (NodeId holder : holders) {
      counts.merge(holder, 1, Integer::sum);
      total++;
    }
    double weights = members.stream().mapToInt(RingMember::weight).sum();
    double perWeight = Math.max(total, 1) / weights;
    double max =
        members.stream()
            .mapToDouble(
                member -> counts.getOrDefault(member.node(), 0) / (member.weight() * perWeight))
            .max()
            .orElseThrow();
    return new Spread(counts, max);
  }

  /** Returns the spread of a table's replicas. */
  public static Spread ofReplicas(Collection<RingMember> members, ShardTable table) {
    return of(members, table.replicas().stream().flatMap(List::stream).toList());
  }

  /** Returns the spread of a table's preferred leaders. */
  public static Spread ofLeaders(Collection<RingMember> members, ShardTable table) {
    return of(members, table.replicas().stream().map(row -> row.getFirst()).toList());
  }
}
