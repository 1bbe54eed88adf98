package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the nodes that this node does not reach, although at least half of the store's nodes that
 * it knows of do. Nobody reaches a dead node, so that node is missed only until all have noticed.
 * Not thread-safe.
 */
final class MissedNodes {
  /** A node that starts meets the others one by one, and gets so much more time. */
  private static final Duration MEETING = Duration.ofSeconds(2);

  /**
   * One node that is missed.
   *
   * @param wasLost whether this node has reached it just before
   * @param dueNanos the miss has lasted if answers to questions from this time on still show it
   */
  private record Miss(boolean wasLost, long dueNanos, boolean hasLasted) {}

  private final PeerNotes notes;
  private final long patienceNanos;
  private Map<NodeId, Miss> misses = Map.of();
  private Set<NodeId> reachedBefore = Set.of();

  /**
   * @param lease nodes notice a death at most two leases apart
   */
  MissedNodes(PeerNotes notes, Duration lease) {
    this.notes = notes;
    this.patienceNanos = lease.multipliedBy(2).toNanos();
  }

  void look(Collection<NodeId> store, Set<NodeId> reached, long nowNanos) {
    Set<NodeId> reachedByOthers =
        notes.all().stream()
            .flatMap(note -> note.reached().stream())
            .filter(node -> !reached.contains(node))
            .collect(Collectors.toSet());
    Map<NodeId, Miss> found = new HashMap<>();
    for (NodeId node : reachedByOthers) {
      boolean isOfStore = store.contains(node);
      if (isReachedByHalf(node, isOfStore, staleDisks -> true)) {
        Miss miss = misses.getOrDefault(node, begin(node, nowNanos));
        boolean hasLasted =
            miss.hasLasted()
                || isReachedByHalf(
                    node,
                    isOfStore,
                    staleDisks -> notes.hasAnsweredSince(staleDisks, miss.dueNanos()));
        found.put(node, new Miss(miss.wasLost(), miss.dueNanos(), hasLasted));
      }
    }
    misses = found;
    reachedBefore = reached;
  }

  private Miss begin(NodeId node, long nowNanos) {
    boolean wasLost = reachedBefore.contains(node);
    return new Miss(wasLost, nowNanos + patienceNanos + (wasLost ? 0 : MEETING.toNanos()), false);
  }

  /** A node of the store reaches itself. This node counts as one that does not reach it. */
  private boolean isReachedByHalf(NodeId node, boolean isOfStore, Predicate<NodeId> counts) {
    long witnesses =
        notes.all().stream()
            .filter(note -> note.reached().contains(node) && counts.test(note.sender()))
            .count();
    int itself = isOfStore ? 1 : 0;
    return witnesses > 0 && 2 * (witnesses + itself) >= notes.all().size() + 1 + itself;
  }

  /** Returns how many nodes seem to be missed. */
  int seeming() {
    return misses.size();
  }

  /** Returns the nodes whose miss has lasted, in order. */
  List<NodeId> lasting() {
    return misses.entrySet().stream()
        .filter(miss -> miss.getValue().hasLasted())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Returns whether a link that has worked is cut, and so may be one that flaps. */
  boolean hasLostLink() {
    return misses.values().stream().anyMatch(miss -> miss.hasLasted() && miss.wasLost());
  }

  /** Returns whether the sender of a note claims to reach a node whose miss has not lasted yet. */
  boolean needsAnswerTo(FitnessNote note) {
    return misses.entrySet().stream()
        .anyMatch(miss -> !miss.getValue().hasLasted() && note.reached().contains(miss.getKey()));
  }
}
