package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.cluster.ring.RingSettings;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The knowledge of a node at one step of its {@link Bootstrap}.
 *
 * @param store the newest state of the ring group that this node knows, maybe from its disk
 * @param node empty until the store has started on this node
 */
record Facts(Instant now, RingState store, Optional<Node> node, Gateway gateway, Pekko pekko) {
  static final Facts NONE =
      new Facts(
          Instant.EPOCH,
          RingState.getDefaultInstance(),
          Optional.empty(),
          new Gateway(false, Map.of(), List.of()),
          new Pekko(false, List.of(), Optional.empty(), Optional.empty(), false));

  /**
   * A node whose store has started.
   *
   * @param run the random id of this run of the node
   * @param isCurrent whether the ring group has answered in this run
   */
  record Node(
      LocalNode.Joined self,
      long run,
      RingSettings settings,
      boolean isCurrent,
      boolean leadsRing) {
    boolean isFounder() {
      return settings.nodes().contains(self.node());
    }

    boolean foundsByItself() {
      return isFounder() && !settings.rule().isByCommand();
    }
  }

  /**
   * Troupe's own view of the other nodes.
   *
   * @param exists whether Troupe has started, though its gateway may not run yet
   * @param peers the addresses of the nodes that the gateway hears
   * @param ofFounders the addresses at which founding nodes were last met
   */
  record Gateway(boolean exists, Map<NodeId, String> peers, List<String> ofFounders) {}

  /**
   * Pekko's view of the other nodes.
   *
   * @param isOutside whether this node has yet to join a Pekko Cluster, and still can
   * @param members the addresses of the members that are not on their way out
   * @param contactPoints empty unless Cluster Bootstrap leaves joining to Troupe
   * @param discovery what Cluster Bootstrap has found, as a sentence; empty unless it finds the
   *     nodes
   * @param holdsSeedNodes whether Pekko's own attempt to join the seed nodes does nothing
   */
  record Pekko(
      boolean isOutside,
      List<String> members,
      Optional<ClusterFormation.Listed> contactPoints,
      Optional<String> discovery,
      boolean holdsSeedNodes) {}

  /** Returns the node. Call it only once the store has started. */
  Node started() {
    return node.orElseThrow();
  }

  NodeId self() {
    return started().self().node();
  }

  /** Adds what the discovery has found to a reason for which this node waits for other nodes. */
  String withDiscovery(String reason) {
    return pekko.discovery().map(found -> reason + ". " + found).orElse(reason);
  }

  Map<NodeId, String> peers() {
    return gateway.peers();
  }
}
