package io.troupe.protocols.ring;

import io.troupe.protocols.NodeId;

/**
 * A member of the ring, under its former name.
 *
 * @deprecated Use {@link RingMember}.
 */
@Deprecated
public record Member(NodeId node, int weight, Rack rack) implements WeightedNode {
  public static final int WEIGHT_MAX = RingMember.WEIGHT_MAX;

  public Member {
    weight = new RingMember(node, weight, rack).weight();
  }

  public static Member of(NodeId node) {
    return new Member(node, 1, Rack.UNNAMED);
  }

  public Member weighing(int newWeight) {
    return new Member(node, newWeight, rack);
  }

  public Member in(Rack newRack) {
    return new Member(node, weight, newRack);
  }
}
