package io.troupe.protocols.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent.VoteCast;
import io.troupe.protocols.raft.RaftMessage.AppendAccepted;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.protocols.raft.RaftMessage.AppendRejected;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.SnapshotChunkAccepted;
import io.troupe.protocols.raft.RaftMessage.TimeoutNow;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks for votes. First for pre-votes, which change nothing and keep a node that nobody misses from
 * disturbing the group (diss. §9.6); then, in a new term, for votes (§5.2).
 *
 * <p>Asks again after every heartbeat interval: a request may be lost, and who refused a pre-vote
 * because it had just heard the leader may miss it, too, a moment later.
 *
 * <p>A group that has not begun waits for all its first members, which may take long. There each
 * replica asks more and more seldom, until another node appears: the last member to start asks,
 * too.
 *
 * <p>Who stands because the connection to its leader was reset asks the leader as well, and lets it
 * speak up: pre-votes count only after a beat. Connections can be reset although the leader lives.
 */
final class Candidate implements RaftRole {
  private enum Stage {
    PRE_VOTE,
    VOTE
  }

  /** A replica of a group that has not begun asks half as often each time it has asked so often. */
  private static final int ASKED_UNTIL_SLOWER = 8;

  private static final int MAX_DOUBLINGS = 5;

  private final RaftContext context;
  private final VotingRules ballots;
  private final Stage stage;

  /** The leader whose connection was reset, if that is why this replica stands. */
  private final @Nullable NodeId lost;

  /** The leader that handed over to this replica, if one did. */
  private final @Nullable NodeId predecessor;

  /** The replicas that gave their vote, each with the log that it has. */
  private final Map<NodeId, Long> granted = new HashMap<>();

  private final Set<NodeId> refused = new HashSet<>();
  private long deadlineNanos;

  /** The time until which an earlier leader may rely on one of those who gave their vote. */
  private long othersUntilNanos;

  private long askAgainNanos;
  private long countNanos;

  /** Whether another replica stands in the same term, and this one is to try again first. */
  private boolean isSplit;

  private Candidate(
      RaftContext context,
      Stage stage,
      @Nullable NodeId predecessor,
      @Nullable NodeId lost,
      long nowNanos) {
    this.context = context;
    this.ballots = new VotingRules(context);
    this.stage = stage;
    this.predecessor = predecessor;
    this.lost = lost;
    this.othersUntilNanos =
        stage == Stage.VOTE
            ? nowNanos + context.helpOther(predecessor != null, nowNanos)
            : nowNanos;
    this.deadlineNanos = nowNanos + slowdown() * context.randomElectionTimeoutNanos();
    ask(nowNanos);
  }

  /** Asks whether an election could be won; a group of one goes on to it at once. */
  static RaftRole preVote(RaftContext context, long nowNanos) {
    context.because("no leader heard");
    return preVote(context, null, nowNanos);
  }

  /**
   * Does the same as {@link #preVote(RaftContext, long)}, but yields once to a voter before it: all
   * followers see the leader's connections reset, so others are likely to stand at the same moment.
   */
  static RaftRole afterReset(RaftContext context, NodeId lost, long nowNanos) {
    context.because("the connection to its leader was reset");
    return preVote(context, lost, nowNanos);
  }

  private static RaftRole preVote(RaftContext context, @Nullable NodeId lost, long nowNanos) {
    Candidate candidate = new Candidate(context, Stage.PRE_VOTE, null, lost, nowNanos);
    candidate.granted.put(context.self, context.state.logName());
    return candidate.count(nowNanos);
  }

  /** Starts an election because {@code leader} handed over (diss. §3.10). */
  static RaftRole onTransfer(RaftContext context, NodeId leader, long nowNanos) {
    context.because("the leader handed over");
    return vote(context, leader, nowNanos);
  }

  private static RaftRole vote(RaftContext context, @Nullable NodeId predecessor, long nowNanos) {
    context.persist(new VoteCast(context.term() + 1, context.self));
    return new Candidate(context, Stage.VOTE, predecessor, null, nowNanos);
  }

  private void ask(long nowNanos) {
    RaftMessage request =
        stage == Stage.PRE_VOTE
            ? new RequestPreVote(context.term(), context.log().last())
            : new RequestVote(context.term(), context.log().last(), predecessor != null);
    for (NodeId peer : context.membership.quorums().peersOf(context.self)) {
      if (!granted.containsKey(peer) && !refused.contains(peer)) {
        context.outbox.send(peer, request);
      }
    }
    long interval = context.settings.heartbeatIntervalNanos();
    askAgainNanos =
        nowNanos + slowdown() * (awaitsBusyVoters() ? context.settings.silenceNanos() : interval);
    context.timesAsked++;
    countNanos = lost == null ? nowNanos : nowNanos + interval / 8;
  }

  /**
   * Returns whether enough votes may still come from nodes that are known to live. These are busy,
   * perhaps with the elections of many groups. To ask again, or in a new term, would add to that.
   */
  private boolean awaitsBusyVoters() {
    Set<NodeId> possible = new HashSet<>(context.reachable);
    possible.removeAll(refused);
    possible.add(context.self);
    return stage == Stage.VOTE && !isSplit && context.membership.quorums().isPhase1Quorum(possible);
  }

  private long giveUpNanos() {
    return deadlineNanos + (awaitsBusyVoters() ? context.settings.patienceNanos() : 0);
  }

  /** Returns how many times as long as usual this replica waits for the others. */
  private long slowdown() {
    boolean hasBegun = context.log().last().index() > 0;
    return hasBegun ? 1 : 1L << Math.min(context.timesAsked / ASKED_UNTIL_SLOWER, MAX_DOUBLINGS);
  }

  @Override
  public RoleKind kind() {
    return RoleKind.CANDIDATE;
  }

  @Override
  public Optional<NodeId> leader() {
    return Optional.empty();
  }

  @Override
  public long wakeAtNanos() {
    long next = Math.min(giveUpNanos(), askAgainNanos);
    return context.membership.quorums().isPhase1Quorum(granted.keySet())
        ? Math.min(next, countNanos)
        : next;
  }

  @Override
  public boolean hearsLeader(long nowNanos) {
    return false;
  }

  @Override
  public RaftRole onTick(long nowNanos) {
    if (nowNanos >= giveUpNanos()) {
      return preVote(context, nowNanos);
    }
    if (nowNanos >= askAgainNanos) {
      ask(nowNanos);
    }
    return count(nowNanos);
  }

  /** Counts this replica's own vote once it is durable, as any other vote. */
  @Override
  public RaftRole onDurable(long nowNanos) {
    if (stage == Stage.VOTE && context.outbox.isBindingDurable()) {
      granted.put(context.self, context.state.logName());
    }
    return count(nowNanos);
  }

  @Override
  public RaftRole onPeerUnreachable(NodeId peer, long nowNanos) {
    return this;
  }

  @Override
  public RaftRole onMessage(NodeId from, RaftHeader header, RaftMessage message, long nowNanos) {
    return switch (message) {
      case PreVoteReply reply -> onPreVoteReply(from, header, reply, nowNanos);
      case VoteReply reply -> onVoteReply(from, header, reply, nowNanos);
      case RequestPreVote request -> onRequestPreVote(from, request, nowNanos);
      case RequestVote request -> onRequestVote(from, request, nowNanos);
      case AppendEntries _, InstallSnapshot _ -> fromLeader(from, header, message, nowNanos);
      case TimeoutNow request -> onTimeoutNow(from, request, nowNanos);
      case AppendAccepted _, AppendRejected _, SnapshotChunkAccepted _ -> this;
      case RaftMessage.KeepLog _ ->
          throw new IllegalArgumentException("not for a role: " + message);
    };
  }

  /** Another node has appeared, and may be the one that was waited for: asks again soon. */
  void onPeerReachable(long nowNanos) {
    askAgainNanos = Math.min(askAgainNanos, nowNanos + context.settings.heartbeatIntervalNanos());
  }

  /** Returns the voters that have not said yes. */
  List<NodeId> missing() {
    return context.membership.quorums().members().stream()
        .filter(id -> !granted.containsKey(id))
        .toList();
  }

  private RaftRole count(long nowNanos) {
    if (context.membership.quorums().isPhase1Quorum(granted.keySet()) && nowNanos >= countNanos) {
      return stage == Stage.PRE_VOTE ? stand(nowNanos) : lead(nowNanos);
    }
    if (context.membership.quorums().isPhase1Lost(refused)) {
      context.because("a quorum refused to vote for it");
      return Follower.withoutLeader(context, nowNanos);
    }
    return this;
  }

  private RaftRole stand(long nowNanos) {
    context.because("a quorum would vote for it");
    return vote(context, null, nowNanos);
  }

  /**
   * Nodes that are no members any more ask nobody who leads after a hand-over, so they are told.
   */
  private RaftRole lead(long nowNanos) {
    Leader leader = Leader.elected(context, granted, othersUntilNanos, nowNanos);
    if (predecessor != null) {
      List<NodeId> former = context.membership.votersBeforeChangeIn(context.term() - 1);
      Stream.concat(Stream.of(predecessor), former.stream().filter(context.reachable::contains))
          .filter(node -> !node.equals(context.self) && !leader.feeds(node))
          .forEachOrdered(node -> leader.inform(node, nowNanos));
    }
    return leader;
  }

  /** Records an answer. A vote is refused for the whole term, a pre-vote only for now. */
  private RaftRole record(NodeId voter, long log, boolean isGranted, long nowNanos) {
    if (isGranted) {
      granted.put(voter, log);
    } else if (stage == Stage.VOTE) {
      refused.add(voter);
    }
    return count(nowNanos);
  }

  private RaftRole onPreVoteReply(
      NodeId from, RaftHeader header, PreVoteReply reply, long nowNanos) {
    boolean mine = stage == Stage.PRE_VOTE && reply.proposedTerm() == context.term() + 1;
    return mine ? record(from, header.log(), reply.granted(), nowNanos) : this;
  }

  private RaftRole onVoteReply(NodeId from, RaftHeader header, VoteReply reply, long nowNanos) {
    boolean mine = stage == Stage.VOTE && reply.term() == context.term();
    if (mine && reply.granted()) {
      othersUntilNanos = Math.max(othersUntilNanos, nowNanos + reply.promisedNanos());
    }
    return mine ? record(from, header.log(), reply.granted(), nowNanos) : this;
  }

  private RaftRole onRequestPreVote(NodeId from, RequestPreVote request, long nowNanos) {
    boolean granted = ballots.answer(from, request, false);
    if (granted && lost != null && context.turn(from, lost) < context.turn(context.self, lost)) {
      context.because(from + " is a candidate too, and goes first");
      return Follower.withoutLeader(context, nowNanos);
    }
    return this;
  }

  private RaftRole onRequestVote(NodeId from, RequestVote request, long nowNanos) {
    if (ballots.answer(from, request, nowNanos)) {
      return Follower.withoutLeader(context, nowNanos);
    }
    if (stage == Stage.VOTE && request.term() == context.term()) {
      onSplitVote(from, nowNanos);
    }
    return this;
  }

  /** Both may be short of one vote: one stands again soon, before the other does. */
  private void onSplitVote(NodeId from, long nowNanos) {
    if (context.self.compareTo(from) < 0) {
      isSplit = true;
      long soon = nowNanos + context.settings.heartbeatIntervalNanos();
      deadlineNanos = Math.min(deadlineNanos, soon);
    }
  }

  /** Follows another replica that leads this term, and lets the follower answer. */
  private RaftRole fromLeader(NodeId from, RaftHeader header, RaftMessage message, long nowNanos) {
    RaftRole follower = Follower.withoutLeader(context, nowNanos);
    RaftRole next = follower.onMessage(from, header, message, nowNanos);
    return message.term() == context.term() ? next : this;
  }

  private RaftRole onTimeoutNow(NodeId from, TimeoutNow request, long nowNanos) {
    boolean preVoting = stage == Stage.PRE_VOTE && request.term() == context.term();
    return preVoting ? onTransfer(context, from, nowNanos) : this;
  }
}
