package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.SuffixTruncated;
import io.troupe.protocols.raft.RaftInput.SnapshotChunkStored;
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
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes what the leader sends and votes; starts an election when no leader is heard (§5.2). */
final class Follower implements RaftRole {
  private final RaftContext context;
  private final VotingRules ballots;
  private @Nullable NodeId leader;

  /** The replica that this follower voted for. */
  private @Nullable NodeId candidate;

  /** The snapshot that the leader's latest chunk belongs to. */
  private @Nullable SnapshotFile leaderSends;

  /** The round of that chunk. */
  private long snapshotRound;

  private boolean leaderLost;
  private boolean leaderHeard;

  /** The time from which on this replica misses the leader, and helps others to lead. */
  private long missedNanos;

  private long electionDeadlineNanos;

  /** Whether the leader has nothing to say, and is relied on as long as its node is reachable. */
  private boolean isResting;

  /** Whether a candidate lacks entries that this replica has. */
  private boolean holdsMore;

  /** The leader's commit index when it was last heard. */
  private long leaderCommit = Long.MAX_VALUE;

  private Follower(RaftContext context, long nowNanos) {
    this.context = context;
    this.ballots = new VotingRules(context);
    postponeElection(nowNanos);
  }

  /** Returns a follower that knows no leader yet. */
  static Follower withoutLeader(RaftContext context, long nowNanos) {
    return new Follower(context, nowNanos);
  }

  /**
   * Returns a follower that has led until now, and stands at once. It may not win, but those who
   * still hear it learn that it leads no more.
   */
  static Follower withoutQuorum(RaftContext context, long nowNanos) {
    Follower follower = new Follower(context, nowNanos);
    follower.electionDeadlineNanos = nowNanos;
    return follower;
  }

  @Override
  public RoleKind kind() {
    return RoleKind.FOLLOWER;
  }

  @Override
  public Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  @Override
  public long wakeAtNanos() {
    return electionDeadlineNanos;
  }

  @Override
  public boolean hearsLeader(long nowNanos) {
    return isResting || (leaderHeard && nowNanos < missedNanos);
  }

  /** Returns whether {@code node} led when it was last heard. If it stands, it leads no more. */
  private boolean isLeader(NodeId node) {
    return node.equals(leader);
  }

  /** Returns whether the leader may have committed more than this replica knows. */
  boolean isBehind() {
    return context.commitIndex() < leaderCommit;
  }

  /** Ends the election timeout early. */
  void standAt(long nowNanos) {
    electionDeadlineNanos = Math.min(electionDeadlineNanos, nowNanos);
  }

  boolean isResting() {
    return isResting;
  }

  @Override
  public RaftRole onTick(long nowNanos) {
    if (nowNanos < electionDeadlineNanos) {
      return this;
    }
    if (context.lacksState && !holdsMore) {
      // A leader at rest would not notice this replica, which asks for no votes.
      RaftMessage here = AppendRejected.ofAll(context.term(), 0);
      context.membership.peers().forEach(peer -> context.outbox.sendInParallel(peer, here));
      context.because("no leader heard, and it cannot lead because its state is lost");
      return withoutLeader(context, nowNanos);
    } else if (!context.membership.mayStand(context.commitIndex(), holdsMore)) {
      context.because("no leader heard, and it cannot lead because it is not a voter");
      return withoutLeader(context, nowNanos);
    }
    return leaderLost && leader != null
        ? Candidate.afterReset(context, leader, nowNanos)
        : Candidate.preVote(context, nowNanos);
  }

  @Override
  public RaftRole onDurable(long nowNanos) {
    return this;
  }

  @Override
  public RaftRole onPeerUnreachable(NodeId peer, long nowNanos) {
    if (isLeader(peer)) {
      isResting = false;
      leaderHeard = false;
      leaderLost = true;
      standAt(isOnlySuccessor() ? nowNanos : nowNanos + context.turnNanos(peer));
    } else if (leader == null && peer.equals(candidate)) {
      long wait = context.settings.electionTimeoutNanos() + context.turnNanos(peer);
      electionDeadlineNanos = Math.min(electionDeadlineNanos, nowNanos + wait);
    }
    return this;
  }

  /**
   * Returns whether the leader is lost, and the other follower of three lacks entries, as it does
   * if it was spared. This replica then has no turn to wait for.
   */
  private boolean isOnlySuccessor() {
    return leaderLost && holdsMore && context.membership.hasThreeVoters();
  }

  /**
   * Stands soon, unless the leader is heard before: it may lead no more although its node lives.
   * The leader of a node that is not reachable is missed anyway.
   */
  void suspectLeader(long nowNanos) {
    if (leader != null && context.reachable.contains(leader)) {
      onPeerUnreachable(leader, nowNanos);
    }
  }

  @Override
  public RaftRole onMessage(NodeId from, RaftHeader header, RaftMessage message, long nowNanos) {
    return switch (message) {
      case AppendEntries request -> onAppendEntries(from, request, nowNanos);
      case InstallSnapshot request -> onInstallSnapshot(from, request, nowNanos);
      case RequestPreVote request -> onRequestPreVote(from, request, nowNanos);
      case RequestVote request -> onRequestVote(from, request, nowNanos);
      case TimeoutNow request -> onTimeoutNow(from, request, nowNanos);
      case PreVoteReply _,
          VoteReply _,
          AppendAccepted _,
          AppendRejected _,
          SnapshotChunkAccepted _ ->
          this;
      case RaftMessage.KeepLog _ ->
          throw new IllegalArgumentException("not for a role: " + message);
    };
  }

  /**
   * Answers the leader after a snapshot chunk was stored. Any complete snapshot of a position is as
   * good as another. An incomplete file matters only to the leader that sends it.
   */
  void onSnapshotChunkStored(SnapshotChunkStored stored) {
    LogPosition position = stored.file().position();
    if (!context.needsSnapshot(position)) {
      return;
    }
    if (leader == null) {
      // The leader that has sent the snapshot may be gone with the only other state.
      if (stored.complete() && context.lacksState) {
        context.installSnapshot(stored.file());
      }
    } else if (stored.complete()) {
      context.installSnapshot(stored.file());
      context.outbox.send(leader, accepted(snapshotRound, position.index()));
    } else if (leaderSends != null && stored.file().isSameAs(leaderSends)) {
      context.outbox.sendInParallel(
          leader,
          new SnapshotChunkAccepted(context.term(), snapshotRound, position, stored.nextOffset()));
    }
  }

  private void hear(NodeId from, long nowNanos) {
    if (leader == null) {
      context.because(from + " leads");
      leader = from;
    } else if (!leader.equals(from)) {
      throw new IllegalStateException(
          "two leaders in term " + context.term() + ": " + leader + " and " + from);
    }
    leaderHeard = true;
    leaderLost = false;
    holdsMore = false;
    missedNanos = nowNanos + context.settings.electionTimeoutNanos() + context.patienceNanos(from);
    isResting = false;
    postponeElection(nowNanos);
    electionDeadlineNanos += context.stallNanos(from);
  }

  /** Relies on the leader's node to be told if that dies, and else on a beat now and then. */
  private void rest(long nowNanos) {
    isResting = true;
    electionDeadlineNanos = nowNanos + 3 * RaftSettings.REST_INTERVAL.toNanos();
  }

  /**
   * Expects to hear the leader soon: another replica misses it. That replica may not reach the
   * leader, so this one wakes it, with a request that changes no state.
   */
  private void wake(long nowNanos) {
    if (isResting && leader != null) {
      context.outbox.send(leader, new RequestPreVote(context.term(), context.log().last()));
      isResting = false;
      missedNanos = nowNanos + context.settings.electionTimeoutNanos();
      postponeElection(nowNanos);
    }
  }

  /** Starts a new election timeout. A group of one has no leader to wait for. */
  private void postponeElection(long nowNanos) {
    boolean isAlone =
        context.membership.quorums().members().equals(List.of(context.self))
            && context.membership.mayStand(context.commitIndex(), false);
    electionDeadlineNanos = isAlone ? nowNanos : nowNanos + context.randomElectionTimeoutNanos();
  }

  /**
   * A replica that lacks entries which this one has may never be elected: it need not be waited
   * for.
   */
  private void standSoon(NodeId other, long nowNanos) {
    long patience = context.settings.heartbeatIntervalNanos() + context.turnNanos(other);
    electionDeadlineNanos = Math.min(electionDeadlineNanos, nowNanos + patience);
  }

  private void append(NodeId from, AppendEntries request, long nowNanos) {
    leaderCommit = request.commit();
    RaftLog log = context.log();
    if (!log.contains(request.prev())) {
      reject(from, request, nowNanos);
      return;
    }
    if (awaitsTurn(request, nowNanos)) {
      context.outbox.sendInParallel(from, AppendRejected.ofAll(context.term(), request.round()));
      return;
    }
    for (Frame frame : request.frames()) {
      boolean held =
          frame.lastIndex() <= log.start().index()
              || log.holdsFrame(frame.firstIndex(), frame.term());
      if (!held) {
        replaceSuffixBy(frame);
      }
    }
    context.commitTo(Math.min(request.commit(), request.lastIndex()));
    if (request.frames().isEmpty()) {
      if (log.last().index() == 0 && request.commit() > 0) {
        // The leader reads its whole state before the first chunk. The permit must last that long.
        var _ = context.catchUpPermit.tryAcquire(nowNanos);
      }
      long durable = Math.min(request.lastIndex(), context.durableLog.index());
      context.outbox.sendInParallel(from, accepted(from, request, durable, nowNanos));
    } else {
      context.outbox.send(from, accepted(from, request, request.lastIndex(), nowNanos));
    }
  }

  /** A leader that has only a snapshot for this replica sends heartbeats that name no entry. */
  private boolean awaitsTurn(AppendEntries request, long nowNanos) {
    return context.compaction.hasLargeState()
        && request.lastIndex() == 0
        && request.commit() > context.commitIndex()
        && !context.catchUpPermit.tryAcquire(nowNanos);
  }

  private void replaceSuffixBy(Frame frame) {
    if (frame.firstIndex() <= context.log().last().index()) {
      if (frame.firstIndex() <= context.commitIndex()) {
        throw new IllegalStateException(
            "I13: " + frame + " would replace committed entries up to " + context.commitIndex());
      }
      context.persist(new SuffixTruncated(frame.firstIndex()));
    }
    context.persist(new FrameAppended(frame));
  }

  private AppendAccepted accepted(NodeId from, AppendEntries request, long match, long nowNanos) {
    long support = context.promise(from, nowNanos);
    long told = Math.min(match, context.acknowledgesUpTo);
    return new AppendAccepted(context.term(), request.round(), told, support);
  }

  private AppendAccepted accepted(long round, long match) {
    return new AppendAccepted(context.term(), round, match, 0);
  }

  /** Without a permit it still answers: it counts as a voter, so its leader must hear it. */
  private void askForSnapshot(NodeId from, long round, long nowNanos) {
    context.outbox.sendInParallel(
        from,
        context.catchUpPermit.tryAcquire(nowNanos)
            ? new AppendRejected(
                context.term(), round, 0, context.log().before(context.commitIndex() + 1))
            : AppendRejected.ofAll(context.term(), round));
  }

  /** The rejection of an empty log asks for everything, so it waits for a permit. */
  private void reject(NodeId from, AppendEntries request, long nowNanos) {
    RaftLog log = context.log();
    if (log.last().index() == 0 && !context.catchUpPermit.tryAcquire(nowNanos)) {
      return; // the leader asks again
    }
    long prev = request.prev().index();
    LogPosition hint = prev > log.last().index() ? log.last() : log.beforeTermAt(prev);
    context.outbox.sendInParallel(
        from, new AppendRejected(context.term(), request.round(), prev, hint));
  }

  private RaftRole onRequestPreVote(NodeId from, RequestPreVote request, long nowNanos) {
    ballots.answer(from, request, hearsLeader(nowNanos) && !isLeader(from));
    holdsMore |= !context.membership.accepts(request.last());
    if (holdsMore && leader != null && !hearsLeader(nowNanos)) {
      standSoon(from, nowNanos); // both miss the leader, and the other cannot succeed it
    }
    if (request.term() >= context.term()) {
      onPeerUnreachable(from, nowNanos); // a leader that stands leads no more
    }
    wake(nowNanos);
    if (isOnlySuccessor()) {
      standAt(nowNanos);
      return onTick(nowNanos);
    }
    return this;
  }

  private RaftRole onRequestVote(NodeId from, RequestVote request, long nowNanos) {
    if (ballots.answer(from, request, nowNanos)) {
      postponeElection(nowNanos);
      electionDeadlineNanos += context.patienceNanos(from);
      candidate = from;
    } else if (!context.membership.accepts(request.last())) {
      standSoon(from, nowNanos);
    }
    return this;
  }

  private RaftRole onAppendEntries(NodeId from, AppendEntries request, long nowNanos) {
    if (request.term() < context.term()) {
      context.answerOlderTerm(from);
    } else if (context.lacksState) {
      hear(from, nowNanos);
      askForSnapshot(from, request.round(), nowNanos);
    } else {
      hear(from, nowNanos);
      append(from, request, nowNanos);
      LogPosition last = context.log().last();
      boolean hasAll = last.equals(request.prev()) && last.index() == context.commitIndex();
      if (request.rest() && hasAll && context.reachable.contains(from)) {
        rest(nowNanos);
      }
    }
    return this;
  }

  private RaftRole onInstallSnapshot(NodeId from, InstallSnapshot request, long nowNanos) {
    if (request.term() < context.term()) {
      context.answerOlderTerm(from);
      return this;
    }
    hear(from, nowNanos);
    if (context.needsSnapshot(request.file().position())) {
      leaderSends = request.file();
      snapshotRound = request.round();
      context.outbox.emit(
          new Output.StoreSnapshotChunk(request.file(), request.offset(), request.chunk()));
    } else if (context.lacksState) {
      askForSnapshot(from, request.round(), nowNanos);
    } else {
      long match = Math.min(context.commitIndex(), context.durableLog.index());
      context.outbox.sendInParallel(from, accepted(request.round(), match));
    }
    return this;
  }

  private RaftRole onTimeoutNow(NodeId from, TimeoutNow message, long nowNanos) {
    return message.term() == context.term()
            && !context.lacksState
            && context.membership.mayStand(context.commitIndex(), holdsMore)
        ? Candidate.onTransfer(context, from, nowNanos)
        : this;
  }
}
