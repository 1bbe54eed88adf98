package io.troupe.protocols.ring;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The spread of something over members, under its former name.
 *
 * @deprecated Use {@link Spread}.
 */
@Deprecated
public record Balance(Map<NodeId, Integer> counts, double maxToShare) {
  public Balance {
    counts = Map.copyOf(counts);
  }

  public int countOf(NodeId node) {
    return counts.getOrDefault(node, 0);
  }

  public static Balance of(Collection<Member> members, Iterable<NodeId> holders) {
    return from(Spread.of(renamed(members), holders));
  }

  public static Balance ofReplicas(Collection<Member> members, ShardTable table) {
    return from(Spread.ofReplicas(renamed(members), table));
  }

  public static Balance ofLeaders(Collection<Member> members, ShardTable table) {
    return from(Spread.ofLeaders(renamed(members), table));
  }

  private static Balance from(Spread spread) {
    return new Balance(spread.counts(), spread.maxToShare());
  }

  private static List<RingMember> renamed(Collection<? extends WeightedNode> members) {
    return members.stream().map(RingMember::copyOf).toList();
  }
}
