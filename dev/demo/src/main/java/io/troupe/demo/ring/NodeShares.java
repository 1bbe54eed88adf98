package io.troupe.demo.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The share of each node in the keys that it is first for or in all copies, beside what its weight
 * asks for.
 *
 * @param first by node, the part of the keys that it is preferred for
 * @param copies by node, the part of all copies that it holds
 */
record NodeShares(List<RingMember> members, Map<NodeId, Double> first, Map<NodeId, Double> copies) {
  static NodeShares of(
      List<RingMember> members, List<Row> rows, Function<Row, List<NodeId>> nodes) {
    Map<NodeId, Double> first = new HashMap<>();
    Map<NodeId, Double> copies = new HashMap<>();
    for (Row row : rows) {
      List<NodeId> list = nodes.apply(row);
      first.merge(list.get(0), row.share(), Double::sum);
      list.forEach(node -> copies.merge(node, row.share() / list.size(), Double::sum));
    }
    return new NodeShares(members, first, copies);
  }

  /** Returns what the weight of a member asks for, 0 to 1. */
  static double due(List<RingMember> members, RingMember member) {
    return member.weight() / (double) members.stream().mapToInt(RingMember::weight).sum();
  }

  /** Returns how much the fullest node is first for, in relation to its share. 1 is perfect. */
  double fullestFirst() {
    return fullest(first);
  }

  /** Returns how much the fullest node holds, in relation to its share. 1 is perfect. */
  double fullestCopies() {
    return fullest(copies);
  }

  double firstOf(NodeId node) {
    return first.getOrDefault(node, 0.0);
  }

  private double fullest(Map<NodeId, Double> parts) {
    return members.stream()
        .mapToDouble(member -> parts.getOrDefault(member.node(), 0.0) / due(members, member))
        .max()
        .orElseThrow();
  }
}
