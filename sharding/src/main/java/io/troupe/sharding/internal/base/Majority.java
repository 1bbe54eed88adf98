package io.troupe.sharding.internal.base;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.function.Predicate;

/** The majority of the nodes of a group. */
public final class Majority {
  private Majority() {}

  /** Returns whether more than half of the nodes pass the test. */
  public static boolean of(List<NodeId> nodes, Predicate<NodeId> test) {
    int count = 0;
    for (NodeId node : nodes) {
      count += test.test(node) ? 1 : 0;
    }
    return count > nodes.size() / 2;
  }
}
