package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.Majority;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when other nodes answer for another store than the one in this node's data directory. A
 * store is identified by the time at which it was founded. Belongs to the coordinator.
 *
 * <p>Founders that have lost their disks may found a second store, whose ring group answers them
 * and does not hear the first. So a founder also asks the peers outside its store for theirs.
 */
final class StoreIdentity {
  private static final Logger LOG = LoggerFactory.getLogger(StoreIdentity.class);

  /** The answers of reachable peers. */
  private final Map<NodeId, KnownStore> ofPeers = new HashMap<>();

  private boolean hasLogged;

  /**
   * Returns the peers to ask now. A peer in the same store is asked once while it stays reachable,
   * and one in another store again and again.
   *
   * @param asksAll as in a restored store, where an old node may have the name of a member
   */
  List<NodeId> toAsk(NodeId self, RingState own, Set<NodeId> peers, boolean asksAll) {
    ofPeers.keySet().retainAll(peers);
    return peers.stream()
        .filter(checks(self, own, asksAll))
        .filter(peer -> answerOf(peer, own.getFoundedMillis()).isEmpty())
        .sorted()
        .toList();
  }

  /** Returns a test for the peers whose store this node checks; see {@link #toAsk}. */
  static Predicate<NodeId> checks(NodeId self, RingState own, boolean asksAll) {
    if (asksAll || !RingRecords.nodes(own.getFounding()).contains(self)) {
      return peer -> asksAll;
    }
    return Predicate.not(RingRecords.nodes(own.getMembersList())::contains);
  }

  private Optional<KnownStore> answerOf(NodeId peer, long foundedMillis) {
    return Optional.ofNullable(ofPeers.get(peer)).filter(it -> it.foundedMillis() == foundedMillis);
  }

  /**
   * Takes a peer's answer, and returns whether this node has founded a second store: voters of an
   * older store list it, and are a majority together with it. A store of one node yields whatever
   * its age, as its clock may have been wrong.
   */
  boolean isSecondStore(NodeId self, RingState own, NodeId peer, KnownStore other) {
    ofPeers.put(peer, other);
    // A voter with the name of a member shows two deployments of one application.
    List<NodeId> members = RingRecords.nodes(own.getMembersList());
    List<NodeId> witnesses =
        other.voters().stream()
            .filter(it -> !members.contains(it))
            .filter(
                it ->
                    answerOf(it, other.foundedMillis())
                        .filter(KnownStore::listsFounder)
                        .isPresent())
            .toList();
    return own.hasTable()
        && other.foundedMillis() != own.getFoundedMillis()
        && (other.foundedMillis() < own.getFoundedMillis() || own.getMembersCount() == 1)
        && witnesses.contains(peer)
        && (witnesses.size() > 1 || isOneLostDisk(self, own, other))
        && Majority.of(other.voters(), voter -> voter.equals(self) || witnesses.contains(voter));
  }

  /**
   * Returns whether the loss of this node's disk alone explains the two stores. If not, a single
   * voter may be the forgotten rest of a lost cluster, and must not end the restored one.
   */
  private static boolean isOneLostDisk(NodeId self, RingState own, KnownStore other) {
    return own.getFounding().getMembersCount() == 1
        && RingRecords.nodes(own.getMembersList()).stream()
            .noneMatch(member -> !member.equals(self) && other.voters().contains(member));
  }

  /** Returns whether two states belong to different stores. */
  static boolean differs(RingState own, RingState other) {
    return own.getFoundedMillis() != 0
        && other.getFoundedMillis() != 0
        && own.getFoundedMillis() != other.getFoundedMillis();
  }

  /**
   * Logs the conflict, and returns whether this node must stop: most of the ring group's voters
   * that it knows belong to the other store. Otherwise the node that answered may have the wrong
   * directory.
   *
   * @param isConfirmed whether {@code own} is beyond doubt: the ring group has confirmed it since
   *     this node started, or the store was restored
   */
  boolean mustStop(RingState own, RingState other, boolean isConfirmed) {
    boolean stops =
        !isConfirmed && Majority.of(RingRecords.voters(own), RingRecords.voters(other)::contains);
    if (stops || !hasLogged) {
      LOG.error(
          "The troupe.data-dir of this node belongs to a store that was founded at {}, but {}"
              + " answer for one that was founded at {}. {}",
          Instant.ofEpochMilli(own.getFoundedMillis()),
          RingRecords.voters(other),
          Instant.ofEpochMilli(other.getFoundedMillis()),
          stops
              ? "This node ends: give it its own directory, or an empty one"
              : "They are ignored: check the data directories of this node and of those");
    }
    hasLogged = true;
    return stops;
  }
}
