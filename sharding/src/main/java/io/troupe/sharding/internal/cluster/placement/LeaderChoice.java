package io.troupe.sharding.internal.cluster.placement;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.UsedTypes.Use;
import io.troupe.sharding.internal.cluster.fitness.Fitness;
import io.troupe.sharding.internal.cluster.health.Candidate;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides by their entity types and their fitness which nodes may lead a shard. Pure.
 *
 * <p>Two nodes are compared by the types of the greatest {@link Need} in which they differ. One is
 * better if it has all of these types that the other has; if each lacks one, neither is better. A
 * leader that has a choice hands over only to a better node, or to an equal one that is fitter, or
 * that is fit and preferred by the table. So no shard goes round in a circle (L13). Types come
 * first, as a leader without a type serves none of its callers.
 *
 * @param candidates the reachable nodes of the store
 * @param uses of the types that some candidate lacks
 * @param changedLately the candidates that may still be starting their types. While there is one,
 *     unused types count, too
 */
record LeaderChoice(
    NodeId self,
    Map<NodeId, Candidate> candidates,
    Set<Use> uses,
    Set<NodeId> changedLately,
    Fitness fitness) {

  /** The reasons why a leader needs a type, the greatest first. */
  private enum Need {
    ASKED,
    RUNS_BY_ITSELF,
    MAY_BE_ASKED
  }

  private enum Rank {
    BETTER,
    EQUAL,
    LACKS_A_TYPE
  }

  /**
   * Returns whether a node is fit to lead the shard, and would run all that this node runs there.
   */
  boolean mayTake(NodeId node, int shard) {
    return couldLead(node, shard) && fitness.isFit(node) && covers(node, shard);
  }

  /** Returns how many of the shards that the table gives a node may be spread to it. */
  int quotaOf(NodeId node) {
    return Optional.ofNullable(candidates.get(node)).map(Candidate::quota).orElse(0);
  }

  /**
   * Returns the holder to which this node should pass the shard, because this node lacks a type or
   * is less fit.
   *
   * @param hasJustWon if not, a type that nobody uses is no reason to disturb the entities
   */
  Optional<NodeId> betterLeader(int shard, List<NodeId> holders, boolean hasJustWon) {
    Need least = hasJustWon ? Need.MAY_BE_ASKED : Need.RUNS_BY_ITSELF;
    List<NodeId> others = possibleOthers(shard, holders);
    List<NodeId> haveMoreTypes =
        best(shard, others).stream()
            .filter(node -> rank(node, self, shard, least) == Rank.BETTER)
            .toList();
    List<NodeId> better =
        haveMoreTypes.isEmpty()
            ? others.stream().filter(node -> fitness.isFitter(node) && covers(node, shard)).toList()
            : haveMoreTypes;
    return fitness.fittest(better).stream().findFirst();
  }

  /** Returns the nodes that should follow if this one must go; none if any will do. */
  List<NodeId> successors(int shard) {
    List<NodeId> best = best(shard, possibleOthers(shard, candidates.keySet()));
    List<NodeId> fittest = fitness.fittest(best);
    boolean differ =
        candidates.keySet().stream()
            .filter(node -> !node.equals(self))
            .anyMatch(node -> isBeaten(node, best, shard));
    return differ || !fittest.equals(best) ? fittest : List.of();
  }

  /** A move waits while no target could follow this node, and one may still start its types. */
  boolean mayMove(int shard, List<NodeId> targets) {
    return targets.stream().anyMatch(node -> covers(node, shard))
        || targets.stream().noneMatch(changedLately::contains);
  }

  /** Returns whether each of the nodes lacks a type that gets messages here, in this shard. */
  boolean allLackAnAskedType(int shard, List<NodeId> nodes) {
    return nodes.stream().allMatch(it -> rank(it, self, shard, Need.ASKED) == Rank.LACKS_A_TYPE);
  }

  /** Returns the types in use in a shard that this node lacks and another node has. */
  Stream<String> lacking(int shard) {
    return uses.stream()
        .filter(use -> use.concerns(shard))
        .map(Use::type)
        .filter(type -> !typesOf(self).contains(type))
        .filter(type -> candidates.values().stream().anyMatch(it -> it.types().contains(type)));
  }

  private boolean covers(NodeId node, int shard) {
    return rank(node, self, shard, Need.MAY_BE_ASKED) != Rank.LACKS_A_TYPE;
  }

  private List<NodeId> possibleOthers(int shard, Collection<NodeId> nodes) {
    return nodes.stream().filter(node -> !node.equals(self) && couldLead(node, shard)).toList();
  }

  private List<NodeId> best(int shard, List<NodeId> nodes) {
    return nodes.stream().filter(node -> !isBeaten(node, nodes, shard)).toList();
  }

  private boolean isBeaten(NodeId node, List<NodeId> others, int shard) {
    return others.stream().anyMatch(it -> rank(it, node, shard, Need.MAY_BE_ASKED) == Rank.BETTER);
  }

  private Rank rank(NodeId node, NodeId other, int shard, Need least) {
    if (typesOf(node).equals(typesOf(other))) {
      return Rank.EQUAL;
    }
    for (Need need : EnumSet.range(Need.ASKED, least)) {
      Set<String> own = needed(node, shard, need);
      Set<String> others = needed(other, shard, need);
      if (!own.equals(others)) {
        return own.containsAll(others) ? Rank.BETTER : Rank.LACKS_A_TYPE;
      }
    }
    return Rank.EQUAL;
  }

  private Set<String> needed(NodeId node, int shard, Need need) {
    if (need == Need.MAY_BE_ASKED) {
      return changedLately.isEmpty() ? Set.of() : typesOf(node);
    }
    return uses.stream()
        .filter(use -> use.concerns(shard) && use.isAsked() == (need == Need.ASKED))
        .map(Use::type)
        .filter(typesOf(node)::contains)
        .collect(Collectors.toSet());
  }

  private boolean couldLead(NodeId node, int shard) {
    return Optional.ofNullable(candidates.get(node))
        .filter(it -> it.isFit().test(shard))
        .isPresent();
  }

  private Set<String> typesOf(NodeId node) {
    return Optional.ofNullable(candidates.get(node)).map(Candidate::types).orElse(Set.of());
  }
}
