package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Holds what an observer knows of a group. */
final class ObservedGroup {
  final CommittedHistory history = new CommittedHistory();
  private final List<ObservedNode> lost = new ArrayList<>();
  private final Map<NodeId, ObservedNode> nodes = new LinkedHashMap<>();

  ObservedGroup(List<NodeId> all) {
    all.forEach(id -> nodes.put(id, new ObservedNode(id)));
  }

  Iterable<ObservedNode> nodes() {
    return nodes.values();
  }

  /** Begins anew with {@code id}, because a node with another disk is another node. */
  void replace(NodeId id) {
    lost.add(nodes.put(id, new ObservedNode(id)));
  }

  /**
   * Returns the disks that are there and those that were lost. A leader may still count what a lost
   * disk acknowledged, until the group knows of the loss: it is a failure like any other.
   */
  List<ObservedNode> allDisks() {
    return Stream.concat(nodes.values().stream(), lost.stream()).toList();
  }

  ObservedNode node(NodeId id) {
    ObservedNode node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException("no node " + id);
    }
    return node;
  }
}
