package io.troupe.protocols.ring;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A node, as placement sees it. It has no address: a node that comes back under another host and
 * port is the same node, and keeps what it holds.
 *
 * @param node its durable identity
 * @param weight its capacity in relation to the other members, 1 to {@link #WEIGHT_MAX}
 * @param rack the rack, zone or other unit with which it fails
 */
public record RingMember(NodeId node, int weight, Rack rack) {
  public static final int WEIGHT_MAX = 100;

  public RingMember {
    if (weight < 1 || weight > WEIGHT_MAX) {
      throw new IllegalArgumentException(
          "the weight of node "
              + node
              + " must be from 1 to "
              + WEIGHT_MAX
              + ", not "
              + weight
              + "; leave out a node that should hold nothing");
    }
  }

  /** Returns a member of weight 1 in no particular rack. */
  public static RingMember of(NodeId node) {
    return new RingMember(node, 1, Rack.UNNAMED);
  }

  /** Returns the same node with another capacity. */
  public RingMember weighing(int newWeight) {
    return new RingMember(node, newWeight, rack);
  }

  /** Returns the same node in another rack. */
  public RingMember in(Rack newRack) {
    return new RingMember(node, weight, newRack);
  }

  boolean hasNamedRack() {
    return !rack.equals(Rack.UNNAMED);
  }

  /** Returns the members by node, so that nothing depends on the order in which they were named. */
  static List<RingMember> sorted(Collection<RingMember> members) {
    if (members.isEmpty()) {
      throw new IllegalArgumentException("at least one member is needed");
    }
    List<RingMember> sorted =
        members.stream().sorted(Comparator.comparing(RingMember::node)).toList();
    for (int i = 1; i < sorted.size(); i++) {
      if (sorted.get(i).node().equals(sorted.get(i - 1).node())) {
        throw new IllegalArgumentException("node " + sorted.get(i).node() + " is named twice");
      }
    }
    return sorted;
  }
}
