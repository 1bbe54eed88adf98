package io.troupe.protocols.quorum;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Nodes that have more than half of all weight are a quorum, in both phases (Gifford, "Weighted
 * Voting for Replicated Data", 1979). A node of weight 0 takes part, but never counts towards a
 * quorum.
 */
public final class Weighted implements QuorumSystem {
  /** The largest weight of one node. */
  public static final int MAX_WEIGHT = 1_000_000;

  private final SortedMap<NodeId, Integer> weights;
  private final List<NodeId> members;
  private final long total;

  /**
   * Creates a weighted system.
   *
   * @param weights 0 to {@link #MAX_WEIGHT} of each member, at least one above 0
   */
  public Weighted(Map<NodeId, Integer> weights) {
    this.weights = new TreeMap<>(weights);
    this.members = List.copyOf(this.weights.keySet());
    this.weights.forEach((node, weight) -> {
      if (weight < 0 || weight > MAX_WEIGHT) {
        throw new IllegalArgumentException(
            "weight " + weight + " of " + node + " is not within 0 and " + MAX_WEIGHT);
      }
    });
    this.total = weightOf(members);
    if (total == 0) {
      throw new IllegalArgumentException("at least one weight must be above 0: " + weights);
    }
  }

  @Override
  public List<NodeId> members() {
    return members;
  }

  /** Returns whether the nodes have more than half of all weight. Nothing is rounded (P16). */
  @Override
  public boolean isPhase1Quorum(Collection<NodeId> nodes) {
    return 2 * weightOf(nodes) > total;
  }

  @Override
  public boolean isPhase2Quorum(Collection<NodeId> nodes) {
    return isPhase1Quorum(nodes);
  }

  private long weightOf(Collection<NodeId> nodes) {
    long sum = 0;
    for (Map.Entry<NodeId, Integer> each : weights.entrySet()) {
      if (nodes.contains(each.getKey())) {
        sum += each.getValue();
      }
    }
    return sum;
  }

  @Override
  public String toString() {
    return "weights " + weights;
  }
}
