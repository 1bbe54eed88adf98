package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.protocols.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Says which nodes are fit to lead, as one node knows it at one moment. Pure.
 *
 * <p>Each node judges itself, so all nodes agree on their order. A node gives way only for a
 * handicap that has lasted, and only to a node that does not even seem to have as great a handicap.
 * So no group goes round in a circle (L13).
 *
 * @param own the handicap of this node that has lasted
 * @param ofUnheard the standing of the nodes that are not among {@code others}
 */
public record Fitness(Handicap own, Map<NodeId, FitnessVerdict> others, FitnessVerdict ofUnheard) {
  /** All nodes count as fit, as they must while some cannot say otherwise. */
  public static final Fitness ALL_FIT = new Fitness(Handicap.NONE, Map.of(), FitnessVerdict.FIT);

  private static final Comparator<FitnessVerdict> BEST_FIRST =
      Comparator.comparing(FitnessVerdict::handicap).thenComparing(FitnessVerdict::isOnProbation);

  /** Returns whether another node may be given leaders that could as well stay where they are. */
  public boolean isFit(NodeId node) {
    return of(node).equals(FitnessVerdict.FIT);
  }

  /** Returns whether this node should give its leaders to another node. */
  public boolean isFitter(NodeId node) {
    return of(node).handicap().compareTo(own) < 0;
  }

  /** Returns the best of some other nodes, in their order. */
  public List<NodeId> fittest(List<NodeId> nodes) {
    FitnessVerdict best = nodes.stream().map(this::of).min(BEST_FIRST).orElse(ofUnheard);
    return nodes.stream().filter(node -> of(node).equals(best)).toList();
  }

  private FitnessVerdict of(NodeId node) {
    return others.getOrDefault(node, ofUnheard);
  }
}
