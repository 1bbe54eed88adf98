package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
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
import io.troupe.protocols.raft.Refusal.NoSuchChange;
import io.troupe.protocols.raft.Refusal.Overloaded;
import io.troupe.protocols.raft.Refusal.TransferInProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Orders the commands of its term and replicates them (§5.3). Writes to its own disk in parallel
 * with its followers and counts itself only for what is durable; commits by counting only entries
 * of its own term (§5.4.2); steps down when it does not hear from a quorum (check-quorum, diss.
 * §6.2) or when its disk stalls.
 *
 * <p>A leader without a state commits nothing. It passes its log on, and hands over to the first
 * follower that takes it.
 */
final class Leader implements RaftRole {
  /** After so many heartbeat intervals without news the group is at rest. */
  private static final int BEATS_BEFORE_REST = 2;

  /**
   * A leader that does not count any more waits so many election timeouts to be asked to hand over.
   */
  private static final int TIMEOUTS_BEFORE_LEAVING = 5;

  private final RaftContext context;
  private final VotingRules ballots;
  private final Followers followers;
  private final Replication replication;
  private final Reads reads;
  private final Reconfiguration reconfiguration;
  private final LeadershipTransfer transfer;

  /** The time at which this replica hands over unasked, as it does not count any more. */
  private long leaveNanos;

  private long uncommittedBytes;
  private long heartbeatDueNanos;

  /** The last time that there was something which the followers must hear of. */
  private long busyNanos;

  /**
   * The time until which another replica may be certain to be the only leader. Commits nothing
   * before.
   */
  private final long othersUntilNanos;

  /** That time, until it has passed: the leader commits then, and not at its next heartbeat. */
  private long mayCommitNanos;

  private Leader(RaftContext context, long othersUntilNanos, long nowNanos) {
    this.othersUntilNanos = othersUntilNanos;
    this.mayCommitNanos = othersUntilNanos > nowNanos ? othersUntilNanos : Long.MAX_VALUE;
    this.context = context;
    this.ballots = new VotingRules(context);
    this.followers = new Followers(context, nowNanos);
    this.replication = new Replication(context, followers);
    this.transfer =
        new LeadershipTransfer(context, followers, replication, othersUntilNanos, nowNanos);
    this.reads = new Reads(context, followers, replication, transfer::claimLease);
    this.reconfiguration = new Reconfiguration(context, followers);
    this.busyNanos = nowNanos;
    this.leaveNanos = reconfiguration.endsLeadership() ? nowNanos : Long.MAX_VALUE;
    if (context.lacksState) {
      this.leaveNanos = nowNanos + context.settings.electionTimeoutNanos();
    }
  }

  /**
   * Opens the term with an entry that commits with it all that came before (§8): a no-op, or in an
   * empty log the group's first members.
   *
   * @param voters which log each node has that voted for this replica
   * @param othersUntilNanos until when another replica may be certain to be the only leader
   */
  static Leader elected(
      RaftContext context, Map<NodeId, Long> voters, long othersUntilNanos, long nowNanos) {
    context.because("elected");
    Leader leader = new Leader(context, othersUntilNanos, nowNanos);
    long first = context.log().last().index() + 1;
    leader.append(
        first == 1
            ? Frame.members(
                context.term(),
                first,
                context.membership.members().begun(context.newGroup(), voters).encode())
            : Frame.noOp(context.term(), first),
        nowNanos);
    leader.heartbeatDueNanos = nowNanos + context.settings.heartbeatIntervalNanos();
    return leader;
  }

  @Override
  public RoleKind kind() {
    return RoleKind.LEADER;
  }

  @Override
  public Optional<NodeId> leader() {
    return Optional.of(context.self);
  }

  @Override
  public long wakeAtNanos() {
    return Math.min(Math.min(heartbeatDueNanos, mayCommitNanos), replication.heldUntilNanos());
  }

  @Override
  public boolean hearsLeader(long nowNanos) {
    return true;
  }

  @Override
  public RaftRole onTick(long nowNanos) {
    RaftSettings settings = context.settings;
    if (followers.missesQuorum(nowNanos)) {
      context.because("no quorum heard within the election timeout");
      return Follower.withoutQuorum(context, nowNanos);
    }
    long pendingSince = context.durableLog.oldestPendingNanos();
    if (pendingSince <= nowNanos - settings.diskStallTimeoutNanos()) {
      return stepDown("its disk does not complete writes", nowNanos);
    }
    boolean hasWaited = transfer.giveUp(nowNanos);
    if (nowNanos >= leaveNanos && transfer.target().isEmpty() && !hasWaited) {
      transferLeadership(Optional.empty(), nowNanos);
    }
    if (leaveNanos < Long.MAX_VALUE
        && transfer.target().isEmpty()
        && (hasWaited || nowNanos >= leaveNanos)) {
      return stepDown(
          context.lacksState ? "its state is lost" : "it is not a voter any more", nowNanos);
    } else if (hasWaited && transfer.hasAsked() && context.hasLeases()) {
      return Candidate.onTransfer(
          context, context.self, nowNanos); // no lease is possible in this term
    }
    if (nowNanos >= replication.heldUntilNanos()) {
      replication.sendHeld(nowNanos);
    }
    advanceCommit(nowNanos); // others' leases may have ended, and a group of one hears nobody
    transfer.proceed(nowNanos);
    continueChange(nowNanos);
    if (nowNanos >= heartbeatDueNanos) {
      heartbeatDueNanos = nowNanos + settings.heartbeatIntervalNanos();
      if (mayRest(nowNanos)) {
        replication.rest(nowNanos);
        noteRest(nowNanos);
      } else if (isSteady(nowNanos)) {
        heartbeatDueNanos = replication.beat(nowNanos);
      } else {
        replication.heartbeat(nowNanos);
      }
    }
    return this;
  }

  /** Returns whether nothing has happened for some beats, and nothing is under way. */
  private boolean mayRest(long nowNanos) {
    return nowNanos - busyNanos >= BEATS_BEFORE_REST * context.settings.heartbeatIntervalNanos()
        && isSteady(nowNanos)
        && context.commitIndex() == context.log().last().index()
        && context.durableLog.oldestPendingNanos() == Long.MAX_VALUE
        && followers.mayRest();
  }

  /** Falls silent once all who can be reached have agreed to rest. */
  private void noteRest(long nowNanos) {
    if (followers.isResting()) {
      heartbeatDueNanos = RaftSettings.nextBeatAtRestNanos(nowNanos);
    }
  }

  /** Returns whether this replica does nothing but take commands and replicate them. */
  private boolean isSteady(long nowNanos) {
    return nowNanos >= othersUntilNanos
        && transfer.target().isEmpty()
        && reads.isIdle()
        && leaveNanos == Long.MAX_VALUE
        && context.membership.members().stage() == Members.Stage.SETTLED
        && context.log().splitOffAt() == 0;
  }

  /**
   * Ends the rest, and sends the frames that are held back. The followers hear the leader within a
   * heartbeat interval.
   */
  void wake(long nowNanos) {
    wake(nowNanos, context.settings.heartbeatIntervalNanos());
    replication.sendHeld(nowNanos);
  }

  private void wake(long nowNanos, long patienceNanos) {
    busyNanos = nowNanos;
    followers.wake(nowNanos);
    heartbeatDueNanos = Math.min(heartbeatDueNanos, nowNanos + patienceNanos);
  }

  /** The write that this replica has issued at {@code issuedNanos} is durable. */
  void onOwnWrite(long issuedNanos, long nowNanos) {
    replication.onOwnWrite(issuedNanos, nowNanos);
  }

  @Override
  public RaftRole onDurable(long nowNanos) {
    advanceCommit(nowNanos);
    transfer.proceed(nowNanos);
    transfer.noteDisk(nowNanos);
    return this;
  }

  @Override
  public RaftRole onPeerUnreachable(NodeId peer, long nowNanos) {
    if (feeds(peer) && !followers.restsWithout(peer)) {
      wake(nowNanos);
    }
    followers.find(peer).ifPresent(replication::onUnreachable);
    return this;
  }

  @Override
  public RaftRole onMessage(NodeId from, RaftHeader header, RaftMessage message, long nowNanos) {
    return switch (message) {
      case AppendAccepted reply -> onAppendAccepted(from, header, reply, nowNanos);
      case AppendRejected reply -> onAppendRejected(from, header, reply, nowNanos);
      case SnapshotChunkAccepted reply -> onSnapshotChunkAccepted(from, header, reply, nowNanos);
      case RequestPreVote request -> onRequestPreVote(from, request, nowNanos);
      case RequestVote request -> onRequestVote(from, request, nowNanos);
      case AppendEntries request -> fromOtherLeader(from, request.term());
      case InstallSnapshot request -> fromOtherLeader(from, request.term());
      case TimeoutNow _, PreVoteReply _, VoteReply _ -> this;
      case RaftMessage.KeepLog _ ->
          throw new IllegalArgumentException("not for a role: " + message);
    };
  }

  void propose(RaftInput.Propose proposal, long nowNanos) {
    Optional<Refusal> refusal = refusal(nowNanos);
    if (refusal.isPresent()) {
      context.outbox.emit(new Output.ProposalRefused(proposal.id(), refusal.get()));
      return;
    }
    long first = context.log().last().index() + 1;
    context.outbox.emit(new Output.ProposalAppended(proposal.id(), context.term(), first));
    append(Frame.commands(context.term(), first, proposal.count(), proposal.commands()), nowNanos);
  }

  /** Begins a change of members, or replaces one whose new members have not caught up. */
  void changeMembers(RaftInput.ChangeMembers change, long nowNanos) {
    Optional<Refusal> refusal =
        refusal(nowNanos)
            .or(() ->
                reconfiguration.refusal(
                    change, transfer.isClaimedByEarlierMembers(nowNanos), nowNanos));
    if (refusal.isPresent()) {
      context.outbox.emit(new Output.ProposalRefused(change.id(), refusal.get()));
      if (change.renewed().isPresent() && refusal.get() instanceof Refusal.LeaderIsNew) {
        wake(nowNanos);
        replication.startRound(nowNanos); // the next attempt needs fresh answers
      }
      return;
    }
    long first = context.log().last().index() + 1;
    context.outbox.emit(new Output.ProposalAppended(change.id(), context.term(), first));
    appendMembers(reconfiguration.first(change), nowNanos);
  }

  /**
   * Takes the next step of a change of members. If this replica does not count any more, it leads
   * on until it is asked to hand over, so that whatever relies on its leadership can finish.
   */
  private void continueChange(long nowNanos) {
    if (context.lacksState) {
      return;
    }
    if (context.log().splitOffAt() > 0) {
      context.compaction.wantSnapshot(nowNanos);
    }
    if (reconfiguration.endsLeadership()) {
      boolean isDestroyed = context.membership.members().isDestroyed();
      long patience = isDestroyed ? 0 : TIMEOUTS_BEFORE_LEAVING;
      leaveNanos =
          Math.min(leaveNanos, nowNanos + patience * context.settings.electionTimeoutNanos());
      return;
    }
    leaveNanos = Long.MAX_VALUE;
    if (context.membership.members().stage() != Members.Stage.JOINT
        || !transfer.isClaimedByEarlierMembers(nowNanos)) {
      reconfiguration.next(nowNanos).ifPresent(next -> appendMembers(next, nowNanos));
    }
  }

  private void appendMembers(Members members, long nowNanos) {
    long index = context.log().last().index() + 1;
    append(Frame.members(context.term(), index, members.encode()), nowNanos);
    transfer.membersChanged();
  }

  /** Returns until when this replica is the only leader for certain. */
  long leaseUntilNanos(long nowNanos) {
    return transfer.leaseUntilNanos(nowNanos);
  }

  /** Nobody relies on this replica to be the only leader any more. */
  void releaseLease() {
    transfer.releaseLease();
  }

  /**
   * Returns whether nobody had been elected for a later term when these nodes gave this support.
   */
  boolean isConfirmedBy(Map<NodeId, Long> support, long nowNanos) {
    return isAlone(nowNanos) && followers.isConfirmedBy(support);
  }

  private boolean isAlone(long nowNanos) {
    return context.hasCommittedInTerm() && nowNanos < transfer.leaseUntilNanos(nowNanos);
  }

  void read(RaftInput.Read read, long nowNanos) {
    if (read.byQuorum() ? isConfirmedBy(read.support(), nowNanos) : isAlone(nowNanos)) {
      context.outbox.emit(
          new Output.ReadReady(
              List.of(read.id()), context.commitIndex(), transfer.claimLease(nowNanos)));
      return;
    }
    wake(nowNanos);
    reads.add(read.id(), context.hasCommittedInTerm(), nowNanos);
  }

  /** Tells {@code node} who leads, whether it is a member or not. */
  void inform(NodeId node, long nowNanos) {
    followers.inform(node, nowNanos);
    followers.find(node).ifPresent(peer -> replication.heartbeat(peer, nowNanos));
  }

  /** Returns whether {@code node} gets the log: a member, or one that was. */
  boolean feeds(NodeId node) {
    return followers.find(node).isPresent();
  }

  /** Returns whether {@code target} answers and has everything that is committed. */
  boolean couldHandOver(NodeId target, long nowNanos) {
    return transfer.isPossible(target, nowNanos);
  }

  Map<NodeId, Long> lag() {
    return context.membership.peers().stream()
        .flatMap(id -> followers.find(id).stream())
        .collect(Collectors.toMap(peer -> peer.id, replication::lagOf));
  }

  /** Returns who should lead because the own disk stays behind its quorum. */
  Optional<NodeId> successorOfSlowDisk(long nowNanos) {
    return transfer.successorOfSlowDisk(nowNanos);
  }

  void transferLeadership(Optional<NodeId> wanted, long nowNanos) {
    wake(nowNanos);
    transfer.begin(wanted, nowNanos);
  }

  /** Returns behind which indexes the followers need the log. */
  List<LogNeed> needs(long nowNanos) {
    return replication.needs(nowNanos);
  }

  /** Returns whether a follower is being filled with older entries than others may keep. */
  boolean isFillingAnother(long nowNanos) {
    long compacted = context.log().snapshot().index();
    return needs(nowNanos).stream().anyMatch(it -> it.isBeingFilled() && it.index() < compacted);
  }

  void onSnapshotBeingRead(long nowNanos) {
    replication.onSnapshotBeingRead(nowNanos);
  }

  void onSnapshotUnavailable(NodeId to, LogPosition position, long nowNanos) {
    replication.onSnapshotUnavailable(to, position, nowNanos);
  }

  void onFollowerWatched(NodeId node, long nowNanos) {
    long until = nowNanos + RaftInput.FollowerWatched.DURATION.toNanos();
    followers.find(node).ifPresent(peer -> peer.watchedUntil(until));
    replication.tellWatchedFollowers(nowNanos);
  }

  void onCopyPermitted(NodeId to, long nowNanos) {
    followers.find(to).ifPresent(peer -> replication.feed(peer, nowNanos));
  }

  /** Refuses the reads that only a leader can finish. A lease that was claimed stays valid. */
  void resign(long nowNanos) {
    reads.refuseAll();
    context.promiseToOwnLease(transfer.claimedUntilNanos(), nowNanos);
  }

  /** Followers would not miss this replica soon. A request for a pre-vote tells them. */
  RaftRole stepDown(String why, long nowNanos) {
    context.because(why);
    RaftMessage request = new RequestPreVote(context.term(), context.log().last());
    followers.all().forEach(peer -> context.outbox.sendInParallel(peer.id, request));
    return Follower.withoutLeader(context, nowNanos);
  }

  private Optional<Refusal> refusal(long nowNanos) {
    RaftSettings settings = context.settings;
    if (context.membership.members().isDestroyed()) {
      return Optional.of(new NoSuchChange("the group was destroyed"));
    }
    if (context.lacksState) {
      return Optional.of(new Refusal.NotLeader(Optional.empty()));
    }
    if (transfer.target().isPresent()) {
      return Optional.of(new TransferInProgress(transfer.target().get()));
    }
    if (uncommittedBytes >= settings.maxUncommittedBytes()) {
      return Optional.of(new Overloaded(settings.maxUncommittedBytes() + " uncommitted bytes"));
    }
    if (context.compaction.isLogFull()) {
      context.compaction.wantSnapshot(nowNanos);
      return Optional.of(new Overloaded(settings.maxLogBytes() + " bytes of log"));
    }
    return Optional.empty();
  }

  private void append(Frame frame, long nowNanos) {
    RaftSettings settings = context.settings;
    boolean isSteady = isSteady(nowNanos);
    wake(nowNanos, isSteady ? settings.silenceNanos() : settings.heartbeatIntervalNanos());
    context.persist(new FrameAppended(frame));
    uncommittedBytes += frame.sizeBytes();
    if (frame.kind() == Frame.Kind.MEMBERS) {
      followers.membersChanged(nowNanos);
    }
    replication.onAppended(frame, isSteady && frame.kind() == Frame.Kind.COMMANDS, nowNanos);
  }

  /**
   * Advances {@code commitIndex} to what is durable on a quorum, if the entry there is of the
   * leader's own term (§5.4.2, Figure 8).
   */
  private void advanceCommit(long nowNanos) {
    if (nowNanos < othersUntilNanos) {
      return;
    }
    mayCommitNanos = Long.MAX_VALUE;
    if (context.lacksState) {
      return;
    }
    long before = context.commitIndex();
    long reached = followers.durableOnQuorum();
    if (reached > before && context.log().termAt(reached) == context.term()) {
      for (Frame frame : context.log().between(before, reached)) {
        uncommittedBytes -= frame.term() == context.term() ? frame.sizeBytes() : 0;
      }
      context.commitTo(reached);
      busyNanos = nowNanos;
      continueChange(nowNanos);
      replication.tellWatchedFollowers(nowNanos);
    }
    reads.advance(context.hasCommittedInTerm(), nowNanos);
  }

  /** Returns the peer that sent an answer, unless the answer is of no use in this term. */
  private Optional<Peer> hear(
      NodeId from, RaftHeader header, long term, long round, long nowNanos) {
    boolean isMine = term == context.term() && round <= followers.round();
    long known = context.membership.members().logOf(from);
    return followers
        .find(from)
        .filter(peer -> isMine && peer.hear(header, known, round, context.log(), nowNanos));
  }

  private RaftRole onAppendAccepted(
      NodeId from, RaftHeader header, AppendAccepted reply, long nowNanos) {
    hear(from, header, reply.term(), reply.round(), nowNanos)
        .ifPresent(peer -> {
          replication.onAccepted(peer, reply, nowNanos);
          noteRest(nowNanos);
          advanceCommit(nowNanos);
          if (context.lacksState) {
            transfer.begin(Optional.of(from), nowNanos);
          }
          transfer.proceed(nowNanos);
        });
    return this;
  }

  private RaftRole onAppendRejected(
      NodeId from, RaftHeader header, AppendRejected reply, long nowNanos) {
    if (reply.rejected() == 0 && feeds(from)) {
      wake(nowNanos); // it may be looking for its leader, and know neither term nor round
    }
    hear(from, header, reply.term(), reply.round(), nowNanos)
        .ifPresent(peer -> {
          wake(nowNanos);
          replication.onRejected(peer, reply, nowNanos);
          reads.advance(context.hasCommittedInTerm(), nowNanos);
        });
    return this;
  }

  private RaftRole onSnapshotChunkAccepted(
      NodeId from, RaftHeader header, SnapshotChunkAccepted reply, long nowNanos) {
    hear(from, header, reply.term(), reply.round(), nowNanos)
        .ifPresent(peer -> replication.onChunkAccepted(peer, reply, nowNanos));
    return this;
  }

  private RaftRole onRequestPreVote(NodeId from, RequestPreVote request, long nowNanos) {
    ballots.answer(from, request, true);
    wake(nowNanos);
    if (request.term() == context.term()) {
      inform(from, nowNanos);
    }
    return this;
  }

  private RaftRole onRequestVote(NodeId from, RequestVote request, long nowNanos) {
    ballots.answer(from, request, nowNanos);
    return this;
  }

  private RaftRole fromOtherLeader(NodeId from, long term) {
    if (term == context.term()) {
      throw new IllegalStateException("I1: " + from + " and this node both lead term " + term);
    }
    context.answerOlderTerm(from);
    return this;
  }
}
