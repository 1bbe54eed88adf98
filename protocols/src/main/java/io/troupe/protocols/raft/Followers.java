package io.troupe.protocols.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Progress.Replicating;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A leader's followers, and what a quorum of them has answered. Rounds are counted, so that an
 * answer tells after which moment it was given. {@link Replication} sends to them.
 */
final class Followers {
  /** Election timeouts for which a node that is no member any more gets the log. */
  private static final int LINGERING_TIMEOUTS = 10;

  private final RaftContext context;
  private final Map<NodeId, Peer> peers = new LinkedHashMap<>();
  private long round;

  /** The round in which the followers were told to rest; 0 if they were not. */
  private long restRound;

  Followers(RaftContext context, long nowNanos) {
    this.context = context;
    for (NodeId id : context.membership.peers()) {
      peers.put(id, newPeer(id, context.compaction.heldByAll(), nowNanos));
    }
  }

  /**
   * Takes new members in. Nodes that are no members any more get the log a little longer, so that
   * they learn of it.
   */
  void membersChanged(long nowNanos) {
    for (NodeId id : context.membership.peers()) {
      Peer known = peers.get(id);
      if (known != null && known.leavesNanos() < Long.MAX_VALUE) {
        peers.remove(id); // it was no member: what it had answered may be gone
      }
      add(id, nowNanos);
    }
    peers.values().forEach(peer -> linger(peer, nowNanos));
  }

  /** Sends the log to a node that takes itself for a member and looks for its leader. */
  void inform(NodeId stranger, long nowNanos) {
    linger(add(stranger, nowNanos), nowNanos);
  }

  /** Takes in a node, if it is new. What it answers to earlier rounds will not count. */
  private Peer add(NodeId id, long nowNanos) {
    Peer known = peers.get(id);
    if (known != null) {
      return known;
    }
    round++;
    Peer added = newPeer(id, 0, nowNanos);
    peers.put(id, added);
    return added;
  }

  private void linger(Peer peer, long nowNanos) {
    if (!context.membership.peers().contains(peer.id)) {
      peer.leavesAt(nowNanos + LINGERING_TIMEOUTS * context.settings.electionTimeoutNanos());
    }
  }

  private Peer newPeer(NodeId id, long presumedIndex, long nowNanos) {
    return new Peer(id, round, context.log().last().index() + 1, presumedIndex, nowNanos);
  }

  /** Returns whether all who are to become members have caught up with the log. */
  boolean haveLearnt(Collection<NodeId> learners, long nowNanos) {
    long patience = context.settings.electionTimeoutNanos();
    long last = context.log().last().index();
    boolean all = true;
    for (NodeId learner : learners) {
      all &= peers.get(learner) != null && peer(learner).keepsUp(last, nowNanos, patience);
    }
    return all;
  }

  /** Returns which log each of {@code learners} has that has answered. */
  Map<NodeId, Long> logsOf(Collection<NodeId> learners) {
    return learners.stream().collect(Collectors.toMap(id -> id, id -> peer(id).log()));
  }

  Collection<Peer> all() {
    return peers.values();
  }

  /** Returns what is known of a node, unless it has nothing to do with the group. */
  Optional<Peer> find(NodeId id) {
    return Optional.ofNullable(peers.get(id));
  }

  private Peer peer(NodeId id) {
    return find(id)
        .orElseThrow(() -> new IllegalStateException(id + " is not a follower of this leader"));
  }

  /** Returns the index that is durable on a quorum, this replica's own disk included (I11). */
  long durableOnQuorum() {
    return context
        .membership
        .quorums()
        .reachedByQuorum(
            id -> id.equals(context.self) ? context.durableLog.index() : peer(id).countedMatch());
  }

  /** Returns until when a quorum follows this leader for certain. */
  long supportedUntilNanos() {
    return context
        .membership
        .quorums()
        .reachedByQuorum(id ->
            id.equals(context.self)
                ? Long.MAX_VALUE
                : context.promises.receivedUntil(id, peer(id).support()));
  }

  /**
   * Returns whether a quorum still followed this leader when their nodes gave this support. No
   * clock is needed: before a follower helps another replica to lead, its node's support gets a new
   * number. The exception is a transfer, so ask this only if none has begun in this term.
   */
  boolean isConfirmedBy(Map<NodeId, Long> support) {
    return context
            .membership
            .quorums()
            .reachedByQuorum(id ->
                id.equals(context.self) || peer(id).followsUnder(support.getOrDefault(id, 0L))
                    ? 1
                    : 0)
        > 0;
  }

  /** Returns the latest round that a quorum has answered. */
  long answeredByQuorum() {
    return context
        .membership
        .quorums()
        .reachedByQuorum(id -> id.equals(context.self) ? round : peer(id).countedRound());
  }

  /**
   * Returns whether no quorum has been heard for an election timeout, and the time that busy
   * followers have beyond it. The leader steps down then (check-quorum, diss. §6.2).
   */
  boolean missesQuorum(long nowNanos) {
    long heardNanos =
        context
            .membership
            .quorums()
            .reachedByQuorum(id ->
                id.equals(context.self)
                    ? nowNanos
                    : countedNanos(peer(id), nowNanos) + context.stallNanos(id));
    return nowNanos - heardNanos >= context.settings.electionTimeoutNanos();
  }

  /** Returns whether a voter counts, and is heard as {@link #missesQuorum} demands it. */
  boolean isHeard(NodeId voter, long nowNanos) {
    return voter.equals(context.self)
        || find(voter)
            .filter(Peer::counts)
            .map(peer -> nowNanos - countedNanos(peer, nowNanos) - context.stallNanos(voter))
            .filter(silence -> silence < context.settings.electionTimeoutNanos())
            .isPresent();
  }

  /**
   * Returns whether a voter has just shown that it counts. A reachable node may have lost its log.
   */
  boolean canRelyOn(NodeId voter, long nowNanos) {
    long since = nowNanos - context.settings.electionTimeoutNanos();
    return voter.equals(context.self) || peer(voter).hasCountedSince(since);
  }

  /**
   * Returns when an answer of {@code peer} that counts was heard. One that has agreed to rest is
   * heard as long as its node is reachable.
   */
  long countedNanos(Peer peer, long nowNanos) {
    return rests(peer) ? nowNanos : peer.countedNanos();
  }

  private boolean rests(Peer peer) {
    return restRound > 0 && peer.countedRound() >= restRound && context.reachable.contains(peer.id);
  }

  /**
   * Returns whether all who can be reached have the whole log, and are a quorum with this replica.
   * A former member must not rest: nobody would tell it of the next leader.
   */
  boolean mayRest() {
    long last = context.log().last().index();
    boolean haveAll =
        peers.values().stream()
            .filter(peer -> context.reachable.contains(peer.id))
            .allMatch(peer -> peer.progress() instanceof Replicating && peer.matchIndex() == last);
    List<NodeId> reached = new ArrayList<>(context.reachable);
    reached.add(context.self);
    boolean areMembers = context.membership.peers().containsAll(peers.keySet());
    return haveAll && areMembers && context.membership.quorums().isPhase2Quorum(reached);
  }

  /** Begins the rest, unless it has begun: answers to the next round agree to it. */
  void beginRest() {
    if (restRound == 0) {
      restRound = nextRound();
    }
  }

  boolean areToldToRest() {
    return restRound > 0;
  }

  /** Returns whether all who can be reached have agreed to rest. */
  boolean isResting() {
    return restRound > 0
        && peers.values().stream()
            .filter(peer -> context.reachable.contains(peer.id))
            .allMatch(this::rests);
  }

  /** Returns whether the group is at rest, and has a quorum also without {@code lost}. */
  boolean restsWithout(NodeId lost) {
    List<NodeId> others = new ArrayList<>(context.reachable);
    others.remove(lost);
    others.add(context.self);
    return isResting() && context.membership.quorums().isPhase2Quorum(others);
  }

  /** Ends the rest. Who rested was heard until now. */
  void wake(long nowNanos) {
    for (Peer peer : peers.values()) {
      if (rests(peer)) {
        peer.countsUntil(nowNanos);
      }
    }
    restRound = 0;
  }

  /** Returns the latest round that was started. */
  long round() {
    return round;
  }

  /** Starts a round, and returns it. */
  long nextRound() {
    return ++round;
  }

  /** Forgets the nodes that are no members, and have had their time to learn of it. */
  void dropFormerMembers(long nowNanos) {
    peers.values().removeIf(peer -> peer.leavesNanos() <= nowNanos);
  }
}
