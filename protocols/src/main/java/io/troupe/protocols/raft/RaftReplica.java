package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.InternalApi;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent.FrameAppended;
import io.troupe.protocols.raft.LogEvent.Started;
import io.troupe.protocols.raft.LogEvent.TermStarted;
import io.troupe.protocols.raft.RaftMessage.PreVoteReply;
import io.troupe.protocols.raft.RaftMessage.RequestPreVote;
import io.troupe.protocols.raft.RaftMessage.RequestVote;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import io.troupe.protocols.raft.Refusal.NoSuchChange;
import io.troupe.protocols.raft.Refusal.NotLeader;
import io.troupe.protocols.support.Promises;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * One replica of a Raft group: an input and the current time go in; what to persist, send and apply
 * comes out. Deterministic: the same state, inputs, times and random draws give the same outputs.
 *
 * <p>The shell's duties are to carry out all outputs in order, to give {@link RaftInput.Persisted}
 * for every write that became durable and never for another, to give {@link RaftInput.Tick} by
 * {@link #wakeAtNanos}, and to build the replica anew from the journal after any failure to
 * persist. Time is any monotonic nanosecond clock that does not overflow while the replica lives;
 * it may begin anywhere and stand still.
 *
 * <p>Not thread-safe. A method that throws leaves the replica unusable: an invariant is broken.
 */
@InternalApi
public final class RaftReplica {
  /**
   * The terms that a replica skips when it goes on alone. The lost members may have had later terms
   * than it knows, and other groups that keep those as fences would refuse a lower one.
   */
  public static final long TERMS_OF_LOST_MEMBERS = 1_000_000_000;

  private final RaftContext context;
  private final Map<NodeId, Long> incarnations = new HashMap<>();
  private RaftRole role;
  private Output.RoleChanged announced;

  /**
   * Creates a replica as its journal left it.
   *
   * @param configured the group's first members, which count until its log names any
   * @param mayBegin whether this replica may help to bootstrap the group, if its log is empty. It
   *     must not if the group is bootstrapped, and this is a new disk in the place of one that was
   *     lost
   * @param state the fold of the journal's events; a fresh one for a replica that never ran
   * @param promises what leases stand on; {@link Promises#NONE} for a group without leases
   * @throws IllegalStateException if the journal lacks its beginning
   */
  public RaftReplica(
      RaftSettings settings,
      NodeId self,
      Members configured,
      boolean mayBegin,
      PersistentState state,
      RandomGenerator random,
      Promises promises,
      CatchUpPermit catchUpPermit) {
    RaftLog log = state.log();
    if (log.start().index() > log.snapshot().index()) {
      throw new IllegalStateException(
          "the journal begins after index " + log.start().index() + " without a snapshot for it");
    }
    this.context =
        new RaftContext(
            settings, self, configured, mayBegin, state, random, promises, catchUpPermit);
    this.role = Follower.withoutLeader(context, 0);
    this.announced = announcement();
  }

  /**
   * Has this replica ask {@code permit} before it calls the election that bootstraps the group. It
   * asks again after each election timeout, and votes for another member without the permit.
   */
  public void beginOnlyWith(BooleanSupplier permit) {
    context.membership.beginPermit = permit;
  }

  /** Has this replica ask {@code permit} before it sends committed frames to a follower. */
  public void limitCopies(CopyPermit permit) {
    context.copyPermit = permit;
  }

  /**
   * Has this replica, while it leads three voters, send frames to its slower follower only once in
   * each interval, unless the quicker one is late.
   *
   * @param latencies shared by all replicas of the node
   */
  public void spareFollowers(long intervalNanos, WriteLatencies latencies) {
    context.spareIntervalNanos = intervalNanos;
    context.latencies = latencies;
  }

  /**
   * Says whether the machine has as many frames to apply as the node has memory for. Meanwhile a
   * follower acknowledges no further entries, so that the leader's window stays full.
   */
  public void setMachineFull(boolean isFull) {
    context.acknowledgesUpTo =
        isFull ? Math.min(context.acknowledgesUpTo, context.commitIndex()) : Long.MAX_VALUE;
  }

  /**
   * Archives the frames that are kept only for members that lack them.
   *
   * @param snapshotIndex of a compaction that is durable. The journal has no use for older frames
   */
  public void archiveOldFrames(long snapshotIndex, FrameArchive archive) {
    context.compaction.archive(snapshotIndex, archive);
  }

  /**
   * Starts this life. Must be called first, and once.
   *
   * @param incarnation larger than in any earlier life of this replica, even on another disk
   */
  public List<Output> start(long incarnation, long nowNanos) {
    context.forgetPromises();
    context.persist(new Started(incarnation));
    role = Follower.withoutLeader(context, nowNanos);
    announced = announcement();
    if (context.log().snapshot().index() > 0 && !context.lacksState) {
      context.restoreSnapshot();
    }
    context.outbox.emit(announced);
    return context.drain(nowNanos);
  }

  /**
   * Starts this life, in the place of {@link #start}, when the snapshot that the log refers to is
   * lost. The log and the votes count as before, so nothing is forgotten that was promised. Until
   * it has installed a leader's snapshot, the replica takes no entries and applies none.
   *
   * <p>It stands only if its log keeps a candidate from being elected. If it wins, it passes that
   * log on and transfers leadership; to the shell it is a candidate all the while.
   *
   * <p>The leader's shell must be able to send its state as the snapshot at any committed position.
   */
  public List<Output> startWithoutState(long incarnation, long nowNanos) {
    long needed = context.log().snapshot().index();
    context.lacksState = needed > 0 && !context.membership.at(needed).isDestroyed();
    return start(incarnation, nowNanos);
  }

  /**
   * Starts this life as {@link #startWithoutState} does, when the state machine cannot apply a
   * committed entry because only other replicas have what the entry refers to. If the log has no
   * such entry, this is {@link #start}.
   *
   * @param committed the end of that entry's frame; the snapshot will not be before it
   */
  public List<Output> startWithoutStateAt(LogPosition committed, long incarnation, long nowNanos) {
    if (committed.index() > context.commitIndex() && context.log().contains(committed)) {
      context.awaitSnapshotFrom(committed.index());
    }
    return start(incarnation, nowNanos);
  }

  /** Returns whether this replica waits for a snapshot, see {@link #startWithoutState}. */
  public boolean lacksState() {
    return context.lacksState;
  }

  /**
   * Stops this replica while its node goes on, and returns the last messages to send. A leader
   * tells its followers, which would not miss it while the group is at rest. May be called after
   * any failure, also after another method threw, and more than once. No input may follow.
   */
  public List<Output> stop(long nowNanos) {
    boolean isTermDurable = context.outbox.isBindingDurable();
    context.outbox.discardStep();
    if (role instanceof Leader leader && isTermDurable) {
      role = leader.stepDown("it stops", nowNanos);
      return context.drain(nowNanos);
    }
    role = Follower.withoutLeader(context, nowNanos);
    return List.of();
  }

  /** Takes one input; returns what the shell must do, in order. */
  public List<Output> on(RaftInput input, long nowNanos) {
    take(input, nowNanos);
    Output.RoleChanged now = announcement();
    boolean changed =
        now.role() != announced.role()
            || now.term() != announced.term()
            || !now.leader().equals(announced.leader());
    if (changed) {
      announced = now;
      context.outbox.emit(now);
    }
    return context.drain(nowNanos);
  }

  /**
   * Returns until when this replica is certain to be the only leader, on its own clock; in the past
   * if it is not certain now. Only what this replica does itself ends that earlier: it transfers
   * leadership, or changes the members. Needs clocks that neither leap nor differ by more than a
   * tenth in speed.
   */
  public long leaseUntilNanos(long nowNanos) {
    return role instanceof Leader leader ? leader.leaseUntilNanos(nowNanos) : Long.MIN_VALUE;
  }

  /**
   * Returns whether this replica leads, and nobody had been elected for a later term at the moment
   * at which {@code node} gave the support with this number. True only if the two nodes are a
   * quorum. The answer is safe whatever the clocks do.
   */
  public boolean isConfirmedBy(NodeId node, long support, long nowNanos) {
    return role instanceof Leader leader && leader.isConfirmedBy(Map.of(node, support), nowNanos);
  }

  /** Returns when the next {@link RaftInput.Tick} is due. */
  public long wakeAtNanos() {
    return role.wakeAtNanos();
  }

  public RoleKind role() {
    return leadsWithoutState() ? RoleKind.CANDIDATE : role.kind();
  }

  private boolean leadsWithoutState() {
    return context.lacksState && role instanceof Leader;
  }

  public long term() {
    return context.term();
  }

  /** Returns the leader of the current term, if known. */
  public Optional<NodeId> leader() {
    return leadsWithoutState() ? Optional.empty() : role.leader();
  }

  /**
   * Returns whether this replica relies on its leader without hearing it, because the group is at
   * rest.
   */
  public boolean isResting() {
    return role instanceof Follower follower && follower.isResting();
  }

  /** Returns whether this replica was last told that {@code node} can be reached. */
  public boolean isReachable(NodeId node) {
    return context.reachable.contains(node);
  }

  /** Returns whether this replica follows, and lacks something that was committed. */
  public boolean isBehind() {
    return role instanceof Follower follower && follower.isBehind();
  }

  /**
   * Returns for each other member how many committed entries it has not acknowledged, if this
   * replica leads. For a member that has not answered in this term, those since the term began. A
   * member that lacks only what is {@linkplain #spareFollowers held back} from it has no lag.
   */
  public Map<NodeId, Long> lag() {
    return role instanceof Leader leader ? leader.lag() : Map.of();
  }

  /** Returns whether this replica leads and {@code target} could lead without a pause. */
  public boolean couldHandOver(NodeId target, long nowNanos) {
    return role instanceof Leader leader
        && context.membership.quorums().contains(target)
        && leader.couldHandOver(target, nowNanos)
        && !leader.isFillingAnother(nowNanos);
  }

  /**
   * Returns who should lead instead of this replica, because its own disk has been behind what the
   * others committed for {@link RaftSettings#diskStallTimeoutNanos}. Names somebody once in so
   * long.
   */
  public Optional<NodeId> successorOfSlowDisk(long nowNanos) {
    return role instanceof Leader leader ? leader.successorOfSlowDisk(nowNanos) : Optional.empty();
  }

  /**
   * Returns {@code commitIndex}. Everything up to there was handed out to be applied, so it is also
   * {@code lastApplied} of a machine that has carried out all outputs.
   */
  public long commitIndex() {
    return context.commitIndex();
  }

  /** Returns the index up to which this replica's log is on its disk. */
  public long durableIndex() {
    return context.durableLog.index();
  }

  /**
   * Returns the first members that have not agreed to bootstrap the group, as this replica asked
   * them; empty if the group is bootstrapped, or this replica does not ask.
   */
  public List<NodeId> missingToBegin() {
    boolean asks = context.log().last().index() == 0 && role instanceof Candidate;
    return asks ? ((Candidate) role).missing() : List.of();
  }

  /** Returns the members that this replica goes by, whether they are committed or not. */
  public Members members() {
    return context.membership.members();
  }

  /**
   * Returns whether the members that the log names last are known to be committed, or it names
   * none. After a start that is not known before a leader was heard.
   */
  public boolean areMembersCertain() {
    return log().last().index() == 0 || context.membership.isCommitted(context.commitIndex());
  }

  /** Returns the members as of the last entry that is known to be committed. */
  public Members committedMembers() {
    return context.membership.at(Math.max(context.commitIndex(), log().start().index()));
  }

  public long incarnation() {
    return context.state.incarnation();
  }

  /** Returns what must stand beside a message that is sent now. */
  public RaftHeader header() {
    return context.membership.header();
  }

  /** Returns the log. Callers only look at it. */
  public RaftLog log() {
    return context.log();
  }

  private Output.RoleChanged announcement() {
    return new Output.RoleChanged(role(), context.term(), leader(), context.why());
  }

  private void take(RaftInput input, long nowNanos) {
    switch (input) {
      case RaftInput.Received received -> onReceived(received, nowNanos);
      case RaftInput.Persisted persisted -> onPersisted(persisted, nowNanos);
      case RaftInput.Propose proposal -> onPropose(proposal, nowNanos);
      case RaftInput.Read read -> onRead(read, nowNanos);
      case RaftInput.Tick _ -> onTick(nowNanos);
      case RaftInput.SnapshotTaken taken -> onSnapshotTaken(taken, nowNanos);
      case RaftInput.SnapshotFailed _ -> context.compaction.snapshotFailed(nowNanos);
      case RaftInput.ShortenLog shorten ->
          context.compaction.shortenLog(shorten.keptBytes(), needs(nowNanos));
      case RaftInput.LimitLog limit -> context.compaction.limit(limit, needs(nowNanos));
      case RaftInput.SnapshotBeingRead _ -> onSnapshotBeingRead(nowNanos);
      case RaftInput.SnapshotChunkStored stored -> onSnapshotChunkStored(stored, nowNanos);
      case RaftInput.SnapshotUnavailable unavailable ->
          onSnapshotUnavailable(unavailable, nowNanos);
      case RaftInput.TransferLeadership transfer -> onTransferLeadership(transfer, nowNanos);
      case RaftInput.LeadFirst _ -> onLeadFirst(nowNanos);
      case RaftInput.ChangeMembers change -> onChangeMembers(change, nowNanos);
      case RaftInput.GoOnAlone alone -> onGoOnAlone(alone, nowNanos);
      case RaftInput.PeerReachable peer -> onPeerReachable(peer, nowNanos);
      case RaftInput.PeerUnreachable peer -> onPeerUnreachable(peer, nowNanos);
      case RaftInput.CopyPermitted permitted -> onCopyPermitted(permitted, nowNanos);
      case RaftInput.FollowerWatched watched -> onFollowerWatched(watched, nowNanos);
      case RaftInput.RequestUnanswered _ -> onRequestUnanswered(nowNanos);
      case RaftInput.RequestRefused refused -> onRequestRefused(refused, nowNanos);
    }
  }

  private void become(RaftRole next, long nowNanos) {
    if (next != role && role instanceof Leader leader) {
      leader.resign(nowNanos);
    }
    role = next;
  }

  private void onTick(long nowNanos) {
    become(role.onTick(nowNanos), nowNanos);
    boolean keptMore = context.compaction.keepsMoreThanUsual();
    if (context.compaction.hasUnwantedFrames()) {
      context.compaction.dropUnwantedFrames(needs(nowNanos));
    }
    if (context.compaction.keepsMoreThanUsual()) {
      context.compaction.dropUnneededFrames(needs(nowNanos));
    }
    if (keptMore && !context.compaction.keepsMoreThanUsual()) {
      tellFollowers(nowNanos);
    }
  }

  private void onReceived(RaftInput.Received input, long nowNanos) {
    NodeId from = input.from();
    RaftHeader header = input.header();
    if (!isHeard(input) || header.incarnation() < incarnations.getOrDefault(from, 0L)) {
      return;
    }
    if (!context.membership.isOfThisGroup(input)) {
      if (context.membership.isNewsOfOtherGroup(from, input.message().term() < context.term())) {
        context.outbox.emit(new Output.OtherGroup(from));
      }
      return;
    }
    incarnations.put(from, header.incarnation());
    RaftMessage message = input.message();
    if (message instanceof RaftMessage.KeepLog advice) {
      if (advice.term() == context.term()) {
        context.compaction.keepFrom(advice.index());
      }
      return;
    }
    if (message.term() > context.term() && !(message instanceof RequestPreVote)) {
      if (message instanceof RequestVote request && holdsBack(from, request, nowNanos)) {
        return;
      }
      adopt(message.term(), from, nowNanos);
    }
    become(role.onMessage(from, header, message, nowNanos), nowNanos);
  }

  /**
   * Returns whether a message counts. A replica may lag behind a change of members, so it follows
   * leaders and answers candidates that it does not know (diss. §4.1). The answers of strangers
   * mean nothing, nor do the votes of a member that has another log than it had.
   */
  private boolean isHeard(RaftInput.Received input) {
    NodeId from = input.from();
    if (from.equals(context.self) || !input.message().isAnswer()) {
      return !from.equals(context.self);
    }
    long log = context.membership.members().logOf(from);
    boolean isVote =
        input.message() instanceof PreVoteReply || input.message() instanceof VoteReply;
    return (!isVote || log == 0 || log == input.header().log())
        && (context.membership.peers().contains(from)
            || (role instanceof Leader leader && leader.feeds(from)));
  }

  /**
   * Returns whether to ignore a request for a vote, so that a live leader is not deposed for a node
   * that cannot hear it (leader stickiness, diss. §4.2.3). One that stands itself does not lead any
   * more.
   */
  private boolean holdsBack(NodeId from, RequestVote request, long nowNanos) {
    return !request.transfer()
        && role.hearsLeader(nowNanos)
        && !role.leader().equals(Optional.of(from));
  }

  private void adopt(long term, NodeId from, long nowNanos) {
    context.because(from + " has a higher term");
    context.persist(new TermStarted(term));
    become(Follower.withoutLeader(context, nowNanos), nowNanos);
  }

  private void onPersisted(RaftInput.Persisted input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.onOwnWrite(context.durableLog.oldestPendingNanos(), nowNanos);
    }
    context.persisted(input.write());
    become(role.onDurable(nowNanos), nowNanos);
  }

  private void onPropose(RaftInput.Propose input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.propose(input, nowNanos);
    } else {
      context.outbox.emit(new Output.ProposalRefused(input.id(), new NotLeader(role.leader())));
    }
  }

  private void onRead(RaftInput.Read input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.read(input, nowNanos);
    } else {
      context.outbox.emit(
          new Output.ReadRefused(List.of(input.id()), new NotLeader(role.leader())));
    }
  }

  private void onSnapshotTaken(RaftInput.SnapshotTaken input, long nowNanos) {
    context.compaction.snapshotTaken(input, needs(nowNanos));
    tellFollowers(nowNanos);
  }

  private List<LogNeed> needs(long nowNanos) {
    return role instanceof Leader leader
        ? leader.needs(nowNanos)
        : List.of(new LogNeed(context.compaction.heldByAll(), false));
  }

  private void tellFollowers(long nowNanos) {
    if (role instanceof Leader) {
      context.compaction.tellFollowers(needs(nowNanos));
    }
  }

  private void onSnapshotBeingRead(long nowNanos) {
    if (role instanceof Leader leader) {
      leader.onSnapshotBeingRead(nowNanos);
    }
  }

  private void onSnapshotChunkStored(RaftInput.SnapshotChunkStored input, long nowNanos) {
    boolean replacesLostState =
        input.complete() && context.lacksState && context.needsSnapshot(input.file().position());
    if (replacesLostState && !(role instanceof Follower)) {
      // It stands or leads only to pass on its log. The snapshot may be the last state there is.
      context.because("it has got a state again");
      become(Follower.withoutLeader(context, nowNanos), nowNanos);
    }
    if (role instanceof Follower follower) {
      follower.onSnapshotChunkStored(input);
    }
  }

  private void onSnapshotUnavailable(RaftInput.SnapshotUnavailable input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.onSnapshotUnavailable(input.to(), input.position(), nowNanos);
    }
  }

  private void onTransferLeadership(RaftInput.TransferLeadership input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.releaseLease();
      leader.transferLeadership(input.target(), nowNanos);
    }
  }

  private void onLeadFirst(long nowNanos) {
    if (role instanceof Follower follower && context.term() == 0) {
      follower.standAt(nowNanos);
    }
  }

  private void onChangeMembers(RaftInput.ChangeMembers input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.changeMembers(input, nowNanos);
    } else {
      context.outbox.emit(new Output.ProposalRefused(input.id(), new NotLeader(role.leader())));
    }
  }

  private void onGoOnAlone(RaftInput.GoOnAlone input, long nowNanos) {
    boolean isEmpty = context.log().last().index() == 0 || context.lacksState;
    if (isEmpty || role instanceof Leader || role.hearsLeader(nowNanos)) {
      String why = isEmpty ? "this node has no data of the group" : "the group has a leader";
      if (context.lacksState) {
        why =
            "this node's state of the group is damaged or lost. Repeating this does not help:"
                + " start a node that has the state, or restore a backup";
      }
      context.outbox.emit(new Output.ProposalRefused(input.id(), new NoSuchChange(why)));
      return;
    }
    context.because("the operator says that the other members are lost");
    context.persist(new TermStarted(context.term() + TERMS_OF_LOST_MEMBERS));
    long index = context.log().last().index() + 1;
    context.outbox.emit(new Output.ProposalAppended(input.id(), context.term(), index));
    Members alone = Members.alone(context.newGroup(), context.self, context.state.logName());
    context.persist(new FrameAppended(Frame.members(context.term(), index, alone.encode())));
    become(Follower.withoutLeader(context, nowNanos), nowNanos);
  }

  private void onPeerReachable(RaftInput.PeerReachable input, long nowNanos) {
    context.timesAsked = 0;
    if (role instanceof Leader leader && leader.feeds(input.node())) {
      leader.wake(nowNanos);
    } else if (role instanceof Candidate candidate) {
      candidate.onPeerReachable(nowNanos);
    }
    // Only now: the rest that it had agreed to before it was lost says nothing any more.
    context.reachable.add(input.node());
  }

  private void onCopyPermitted(RaftInput.CopyPermitted input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.onCopyPermitted(input.node(), nowNanos);
    }
  }

  private void onFollowerWatched(RaftInput.FollowerWatched input, long nowNanos) {
    if (role instanceof Leader leader) {
      leader.onFollowerWatched(input.node(), nowNanos);
    }
  }

  private void onRequestUnanswered(long nowNanos) {
    if (role instanceof Follower follower && follower.isResting()) {
      follower.suspectLeader(nowNanos);
    }
  }

  private void onRequestRefused(RaftInput.RequestRefused input, long nowNanos) {
    Optional<NodeId> asked = Optional.of(input.node());
    if (role instanceof Follower follower
        && follower.leader().equals(asked)
        && !input.leader().equals(asked)) {
      follower.suspectLeader(nowNanos);
    }
  }

  private void onPeerUnreachable(RaftInput.PeerUnreachable input, long nowNanos) {
    become(role.onPeerUnreachable(input.node(), nowNanos), nowNanos);
    context.reachable.remove(input.node());
  }
}
