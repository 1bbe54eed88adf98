package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which {@link Ending}s hold for a node in one round. Pekko tells a removed member and a
 * quarantined one the same, and one member can quarantine all others. So a quarantine alone ends no
 * node with replicas: there must be evidence that the store can do without the node. Pure.
 *
 * @param reports those that still count, by sender; with its own if it hears a quorum
 * @param answering the nodes that answer it as members, and are in no quarantine with it
 * @param partners the nodes that are in quarantine with it
 * @param isInQuarantine with any member, which may be no node
 * @param isAccused whether a member has quarantined or downed it
 * @param isCutOff whether nodes that may be a quorum have been silent for {@code down-after}
 * @param unaware the members of its Pekko Cluster that may not have heard of its join yet
 */
record Situation(
    Downing.Self self,
    StoreView store,
    Map<NodeId, PeerReport> reports,
    Set<NodeId> answering,
    Set<NodeId> partners,
    boolean isInQuarantine,
    boolean isAccused,
    boolean isCutOff,
    Set<NodeId> unaware) {

  boolean holds(Ending ending) {
    return switch (ending) {
      case SINGLETON -> (isCutOff || mayBeRemoved()) && self.maySingletonRun().getAsBoolean();
      case REMOVED -> isInQuarantine && store.isQuorum(partners::contains) && isInNoMajority();
      case APART -> isLeftOut(new Sides(store, reports));
      case BLOCKS_MAJORITY ->
          isAccused
              && isInNoMajority()
              && store.isQuorum(node -> store.hears(node) || partners.contains(node));
      case NO_REPLICAS -> isInQuarantine && !store.nodes().contains(store.self());
    };
  }

  /** A removed member gets no answer from those who removed it, and each quorum has one of them. */
  boolean mayBeRemoved() {
    return isAccused
        && !store.isQuorum(node -> node.equals(store.self()) || answering.contains(node));
  }

  /** A partner that it hears may have a quorum with it. */
  private boolean isInNoMajority() {
    return reports.isEmpty()
        && !store.isQuorum(store::hears)
        && partners.stream().noneMatch(store::hears);
  }

  /**
   * All nodes must have the same reports, so that they choose the same side. A node that is its own
   * only seed node would form a cluster of its own again.
   */
  private boolean isLeftOut(Sides sides) {
    Set<NodeId> apart = sides.apartFrom(store.self());
    if (apart.isEmpty()
        || !(isInQuarantine
            || (store.isQuorum(node -> apart.contains(node) && !unaware.contains(node))
                && !self.isOnlySeed()))
        || !store.nodes().stream().filter(store::hears).allMatch(reports::containsKey)) {
      return false;
    }
    Set<NodeId> staying = sides.staying();
    return !staying.contains(store.self()) && canServe(staying::contains);
  }

  /** Nodes that do not reach each other may be a majority only through this node. */
  private boolean canServe(Predicate<NodeId> nodes) {
    Set<NodeId> unreliable = self.notCounting().get();
    return self.areLinksWhole().getAsBoolean()
        && store.isQuorum(nodes.and(store::hears).and(node -> !unreliable.contains(node)));
  }
}
