package io.troupe.sharding.internal.cluster;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Members that run {@link Downing} in rounds, with links that are cut. Those that the placement
 * does not name have no Troupe. A downed member runs on until it reaches one that is not downed.
 */
final class DowningWorld {
  static final int DOWN_AFTER = 8;

  /** The members that others have downed, with the round. */
  final Map<NodeId, Integer> downed = new HashMap<>();

  final Set<NodeId> downedItself = new HashSet<>();
  final Set<NodeId> ended = new HashSet<>();
  final Set<NodeId> wiped = new HashSet<>();
  int round;

  private final Placement placement;
  private final List<NodeId> members;
  private final Map<NodeId, Downing> downings = new HashMap<>();
  private final Set<Set<NodeId>> cuts = new HashSet<>();

  DowningWorld(Placement placement, String members, String singletonHosts) {
    this(placement, members, singletonHosts, 2);
  }

  DowningWorld(Placement placement, String members, String singletonHosts, int level) {
    this.placement = placement;
    this.members = Stores.nodes(members);
    for (NodeId node : this.members) {
      downings.put(
          node,
          new Downing(
              DOWN_AFTER,
              () -> singletonHosts.contains(node.value()),
              () -> !wiped.contains(node),
              () -> level >= 2));
    }
    run(2);
  }

  DowningWorld cut(String some, String others) {
    for (NodeId one : Stores.nodes(some)) {
      Stores.nodes(others).stream()
          .filter(other -> !other.equals(one))
          .forEach(other -> cuts.add(Set.of(one, other)));
    }
    return this;
  }

  DowningWorld heal() {
    cuts.clear();
    return this;
  }

  DowningWorld kill(String nodes) {
    ended.addAll(Stores.nodes(nodes));
    return this;
  }

  DowningWorld run(int rounds) {
    for (int i = 0; i < rounds; i++) {
      round++;
      downed.keySet().stream()
          .filter(node -> linked(node).stream().anyMatch(other -> !downed.containsKey(other)))
          .forEach(ended::add);
      members.stream().filter(node -> !ended.contains(node)).toList().forEach(this::step);
    }
    return this;
  }

  boolean isQuorum(Predicate<NodeId> nodes) {
    return Stores.view(members.get(0), placement, List.of()).isQuorum(nodes);
  }

  private void step(NodeId self) {
    Set<NodeId> gossiping = component(self);
    List<Downing.Member> others =
        members.stream()
            .filter(
                other ->
                    !other.equals(self) && (downed.containsKey(self) || !downed.containsKey(other)))
            .map(
                other ->
                    new Downing.Member(
                        members.indexOf(other),
                        Stores.address(other),
                        gossiping.stream()
                            .anyMatch(by -> !by.equals(other) && !linked(by).contains(other))))
            .toList();
    Optional<StoreView> store =
        Optional.of(self)
            .filter(this::hasTroupe)
            .map(
                it ->
                    Stores.view(
                        it, placement, linked(it).stream().filter(this::hasTroupe).toList()));
    Downing.Decision decision = downings.get(self).decide(others, store);
    decision
        .report()
        .ifPresent(silent -> linked(self).forEach(to -> downings.get(to).onReport(self, silent)));
    decision
        .down()
        .keySet()
        .forEach(member -> downed.putIfAbsent(members.get((int) member.uid()), round));
    if (decision.downSelf().isPresent()) {
      downedItself.add(self);
      ended.add(self);
    }
  }

  private boolean hasTroupe(NodeId node) {
    return placement.nodes().contains(node) || placement.ringVoters().contains(node);
  }

  private List<NodeId> linked(NodeId node) {
    return members.stream()
        .filter(
            other ->
                !other.equals(node)
                    && !ended.contains(other)
                    && !cuts.contains(Set.of(node, other)))
        .toList();
  }

  private Set<NodeId> component(NodeId node) {
    Set<NodeId> found = new HashSet<>(Set.of(node));
    while (found.addAll(found.stream().flatMap(it -> linked(it).stream()).toList())) {}
    return found;
  }
}
