package io.troupe.protocols.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage.TimeoutNow;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hands a leader's leadership over (diss. §3.10), and says until when the leader may be certain to
 * be the only one: the next leader does not wait for a lease, so this one does before it hands
 * over.
 */
final class LeadershipTransfer {
  /**
   * @param target who shall lead
   * @param deadlineNanos when to give up
   * @param asked whether the target was told to start its election
   */
  private record UnderWay(NodeId target, long deadlineNanos, boolean asked) {}

  private final RaftContext context;
  private final Followers followers;
  private final Replication replication;

  /** The time until which another replica may be certain to be the only leader. */
  private final long othersUntilNanos;

  private @Nullable UnderWay underWay;

  /** Whether another replica was told to stand in this term. */
  private boolean hasAsked;

  /** The time until which somebody relies on this replica to be the only leader. */
  private long claimedUntilNanos = Long.MIN_VALUE;

  /** The same of those who began before the present change of members. */
  private long claimedBeforeNanos = Long.MIN_VALUE;

  /** The last time that the own disk held all that was committed. */
  private long diskKeptUpNanos;

  LeadershipTransfer(
      RaftContext context,
      Followers followers,
      Replication replication,
      long othersUntilNanos,
      long nowNanos) {
    this.context = context;
    this.followers = followers;
    this.replication = replication;
    this.othersUntilNanos = othersUntilNanos;
    this.diskKeptUpNanos = nowNanos;
  }

  /** Returns who shall lead, while a transfer is under way. The leader takes no proposals then. */
  Optional<NodeId> target() {
    return Optional.ofNullable(underWay).map(UnderWay::target);
  }

  /** Returns whether another replica was told to stand in this term. No lease is possible then. */
  boolean hasAsked() {
    return hasAsked;
  }

  /**
   * Begins a transfer to {@code wanted}, or else to the member that has most of the log. One that
   * has just joined comes after those that have all committed entries: it may still restore its
   * state, and its node may have just started.
   */
  void begin(Optional<NodeId> wanted, long nowNanos) {
    long deadline = nowNanos + context.settings.electionTimeoutNanos();
    Optional<Peer> target =
        followers.all().stream()
            .filter(peer -> wanted.isEmpty() || wanted.get().equals(peer.id))
            .filter(peer -> context.membership.quorums().contains(peer.id))
            .max(
                Comparator.comparing(
                        (Peer peer) -> isOldMember(peer.id) && isPossible(peer.id, nowNanos))
                    .thenComparingLong(Peer::countedMatch)
                    .thenComparingLong(Peer::countedNanos));
    if (underWay == null && target.isPresent()) {
      underWay = new UnderWay(target.get().id, deadline, false);
      proceed(nowNanos);
    }
  }

  /** Returns whether a reachable node stays a member through the last change of this term. */
  private boolean isOldMember(NodeId node) {
    return context.reachable.contains(node)
        && context.membership.members().next().contains(node)
        && context.membership.votersBeforeChangeIn(context.term()).contains(node);
  }

  /**
   * Tells the target to stand, once nobody relies on this leader, and all that clients asked of it
   * is committed, and so answered.
   */
  void proceed(long nowNanos) {
    boolean mayStand = nowNanos >= Math.max(othersUntilNanos, claimedUntilNanos);
    if (!mayStand || underWay == null || underWay.asked()) {
      return;
    }
    NodeId target = underWay.target();
    long match = followers.find(target).map(Peer::matchIndex).orElse(0L);
    long last = context.log().last().index();
    if (match == last && (context.commitIndex() == last || context.lacksState)) {
      hasAsked = true;
      context.outbox.sendInParallel(target, new TimeoutNow(context.term()));
      underWay = new UnderWay(target, underWay.deadlineNanos(), true);
    }
  }

  /** Ends a transfer that has taken too long. Returns whether there was one. */
  boolean giveUp(long nowNanos) {
    boolean hasWaited =
        underWay != null && underWay.deadlineNanos() + patienceNanos(underWay) <= nowNanos;
    if (hasWaited) {
      underWay = null;
    }
    return hasWaited;
  }

  /** A target that was told to stand loses its election if the log grows meanwhile. */
  private long patienceNanos(UnderWay transfer) {
    return transfer.asked() ? context.patienceNanos(transfer.target()) : 0;
  }

  /** A lease ends at the latest after an election timeout, also in a group of one. */
  long leaseUntilNanos(long nowNanos) {
    boolean mayHave = !hasAsked && underWay == null && nowNanos >= othersUntilNanos;
    return mayHave && context.hasLeases()
        ? Math.min(
            followers.supportedUntilNanos(), nowNanos + context.settings.electionTimeoutNanos())
        : Long.MIN_VALUE;
  }

  /**
   * Returns until when others may rely on this replica to be the only leader. Before that it does
   * not hand over, and a change of members does not end.
   */
  long claimLease(long nowNanos) {
    long until = leaseUntilNanos(nowNanos);
    claimedUntilNanos = Math.max(claimedUntilNanos, until);
    return until;
  }

  /** Returns until when somebody relies on this replica to be the only leader. */
  long claimedUntilNanos() {
    return claimedUntilNanos;
  }

  /** Nobody relies on this replica to be the only leader any more. */
  void releaseLease() {
    claimedUntilNanos = Long.MIN_VALUE;
  }

  /** Others have begun to count as members. */
  void membersChanged() {
    claimedBeforeNanos = claimedUntilNanos;
  }

  /** Returns whether somebody relies on a lease from before the last change of members. */
  boolean isClaimedByEarlierMembers(long nowNanos) {
    return nowNanos < claimedBeforeNanos;
  }

  /** Returns whether {@code target} answers and has everything that is committed. */
  boolean isPossible(NodeId target, long nowNanos) {
    long patience = context.settings.silenceNanos() + context.settings.heartbeatIntervalNanos();
    return followers
        .find(target)
        .filter(peer -> nowNanos - followers.countedNanos(peer, nowNanos) < patience)
        .filter(peer -> replication.hasAllCommitted(peer))
        .isPresent();
  }

  /**
   * Returns who should lead because the own disk stays behind its quorum. Disks that are equally
   * slow are ahead in turn, so nobody is named then.
   */
  Optional<NodeId> successorOfSlowDisk(long nowNanos) {
    noteDisk(nowNanos);
    if (nowNanos - diskKeptUpNanos < context.settings.diskStallTimeoutNanos()) {
      return Optional.empty();
    }
    Optional<NodeId> successor =
        context.membership.quorums().peersOf(context.self).stream()
            .filter(peer -> isPossible(peer, nowNanos))
            .findFirst();
    if (successor.isPresent()) {
      diskKeptUpNanos = nowNanos;
    }
    return successor;
  }

  /** Takes note if the own disk holds all that is committed. */
  void noteDisk(long nowNanos) {
    if (context.durableLog.index() >= context.commitIndex()) {
      diskKeptUpNanos = nowNanos;
    }
  }
}
