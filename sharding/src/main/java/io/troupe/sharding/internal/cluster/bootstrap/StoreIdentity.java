package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.internal.cluster.ring.KnownStore;
import io.troupe.sharding.internal.cluster.ring.RingRecords;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when other nodes answer for another store than the one in this node's data directory. A
 * store is identified by the time at which it was founded. Belongs to {@link Bootstrap}.
 *
 * <p>Founders that have lost their disks may found a second store, whose ring group answers them
 * and does not hear the first. So a founder also asks the peers outside its store for theirs.
 */
final class StoreIdentity {
  private static final Logger LOG = LoggerFactory.getLogger(StoreIdentity.class);

  /** The answers of reachable peers. */
  private final Map<NodeId, KnownStore> ofPeers = new HashMap<>();

  private final boolean hasNetwork;
  private final ForeignNodeFilter foreignNodes;
  private final Actions actions;
  private int nextShard;

  /** Whether a shard has said that its data has not come from a backup. */
  private boolean hasNoBackup;

  private boolean hasLogged;
  private boolean isWrong;

  StoreIdentity(boolean hasNetwork, ForeignNodeFilter foreignNodes, Actions actions) {
    this.hasNetwork = hasNetwork;
    this.foreignNodes = foreignNodes;
    this.actions = actions;
  }

  /** Returns whether this node must end because of its store. */
  boolean isWrong() {
    return isWrong;
  }

  /** Foreign nodes get no question, but their evidence counts as long as they run. */
  void onTick(Facts facts) {
    RingState own = facts.store();
    if (!own.hasTable()) {
      return;
    }
    Set<NodeId> heard = new HashSet<>(facts.peers().keySet());
    heard.addAll(foreignNodes.nodes());
    toAsk(facts.self(), own, heard, foreignNodes.isRestored()).forEach(actions::askForStore);
    if (!facts.started().isCurrent() || own.getIsRestored()) {
      return;
    } else if (foreignNodes.isRestored()) {
      // With the record in the ring file, a node knows of the restore before it meets a peer.
      actions.write(RingCommand.newBuilder().setRestored(true).build());
    } else if (hasNetwork) {
      askForOrigin(own);
    }
  }

  /** Shards know of a restore also if the ring group has no record of it. One answer is enough. */
  private void askForOrigin(RingState own) {
    if (!hasNoBackup && !foreignNodes.isRestored()) {
      actions.askShard(nextShard);
      nextShard = (nextShard + 1) % own.getFounding().getShards();
    }
  }

  void onShard(LoadStatus status) {
    switch (status.getStage()) {
      case RESTORED -> foreignNodes.noteRestored();
      case IN_USE, EMPTY -> hasNoBackup = true;
      case LOADING, UNRECOGNIZED -> {}
    }
  }

  /** Returns whether the store is known to have begun empty, as a second store has. */
  boolean hasBegunEmpty() {
    return hasNoBackup && !foreignNodes.isRestored();
  }

  /** Takes the answer of a peer that was asked for its store. */
  void onAnswer(Facts facts, NodeId peer, KnownStore other) {
    if (checks(facts.self(), facts.store(), foreignNodes.isRestored()).test(peer)) {
      if (other.foundedMillis() != facts.store().getFoundedMillis()) {
        actions.turnAway(peer, other);
      }
      onEvidence(facts, peer, other);
    }
  }

  /** The evidence comes again and again, so it can wait for the store's origin to be known. */
  void onEvidence(Facts facts, NodeId peer, KnownStore other) {
    if (isWrong || !isSecondStore(facts.self(), facts.store(), peer, other)) {
      return;
    } else if (hasBegunEmpty()) {
      isWrong = true;
      actions.noteSecondStore(facts.store(), other);
    } else {
      askForOrigin(facts.store());
    }
  }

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
  private static Predicate<NodeId> checks(NodeId self, RingState own, boolean asksAll) {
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
            .filter(it ->
                answerOf(it, other.foundedMillis()).filter(KnownStore::listsFounder).isPresent())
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

  /**
   * Takes the state of another store. This node must end if most of the ring group's voters that it
   * knows belong to that store. Otherwise the node that answered may have the wrong directory. A
   * store is beyond doubt if its ring group has answered in this run, or if it was restored.
   */
  void onOtherStore(Facts facts, RingState other) {
    RingState own = facts.store();
    boolean stops =
        !isWrong
            && !facts.started().isCurrent()
            && !foreignNodes.isRestored()
            && Majority.of(RingRecords.voters(own), RingRecords.voters(other)::contains);
    if (stops || !hasLogged) {
      LOG.error(
          "The troupe.data-dir of this node belongs to a store that was bootstrapped at {}, but {}"
              + " answer for one that was bootstrapped at {}. {}",
          Instant.ofEpochMilli(own.getFoundedMillis()),
          RingRecords.voters(other),
          Instant.ofEpochMilli(other.getFoundedMillis()),
          stops
              ? "This node ends: give it its own directory, or an empty one"
              : "They are ignored: check the data directories of this node and of those");
    }
    hasLogged = true;
    isWrong |= stops;
  }
}
