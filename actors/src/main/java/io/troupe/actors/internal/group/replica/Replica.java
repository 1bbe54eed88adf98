package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Codec;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.Leadership;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.common.BrokenReplicaException;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.ElectionStagger;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.client.ForwardedRequests;
import io.troupe.actors.internal.group.client.Forwarding;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.client.RemoteReply;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.log.LogBudget;
import io.troupe.actors.internal.group.log.LogCommand;
import io.troupe.actors.internal.group.log.LogOverflow;
import io.troupe.actors.internal.group.machine.MachineBacklog;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import io.troupe.actors.internal.group.snapshot.LazySnapshotActor;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The state that the behaviors of one replica share: the protocol, and the carrying out of its
 * outputs. Belongs to the replica actor.
 */
public final class Replica {
  /** Election timeouts between two offers of leadership to the preferred leader. */
  private static final int OFFER_TIMEOUTS = 10;

  /** Election timeouts without a leader after which the group may have moved to other nodes. */
  private static final int SEEK_TIMEOUTS = 5;

  /** The actors that a replica works with, and who it is. */
  public record Setup(
      GroupId group,
      NodeId self,
      ReplicaSettings settings,
      Codec<Object> queries,
      Codec<Object> replies,
      Surroundings surroundings,
      ActorRef<GatewayCommand> gateway,
      ActorRef<LogCommand> log,
      LogOverflow overflow,
      LogBudget.Share logShare,
      Executor blocking,
      ActorRef<MachineCommand> machine,
      MachineBacklog backlog,
      LazySnapshotActor snapshots,
      Deadlines.Alarm alarm,
      ElectionStagger stagger,
      LeadershipUsers users,
      CatchUpPermits refills,
      ActorRef<ReplicaCommand> replica,
      ActorRef<SupervisorCommand> keeper,
      Path brokenMark) {}

  final Setup setup;
  final Forwarding forwarding;
  final PendingFrames pendingFrames = new PendingFrames();
  final HandOver handOver = new HandOver(this);
  final MembersChange membersChange = new MembersChange(this);

  final FollowerReads reads = new FollowerReads(this);

  final LeaderSearch search;
  final MemberCheck memberCheck = new MemberCheck(this);
  final ForwardedRequests received;
  final ReplicaOutputs outputs;

  private final OperatorLog log;
  private final RaftReplica raft;
  private long nextOfferNanos;

  /** The last time that a leader was known, or this replica's start. */
  private long ledNanos;

  private final Map<NodeId, Integer> fed = new HashMap<>();

  /** The time by which the protocol's next tick is held back: see {@link ElectionStagger}. */
  private long delayNanos;

  private boolean isAlarmSet;
  private long alarmNanos;

  Replica(Setup setup, Forwarding forwarding, RaftReplica raft) {
    this.setup = setup;
    this.forwarding = forwarding;
    this.raft = raft;
    this.log = new OperatorLog(setup.group(), setup.self(), setup.settings().announceLeaders());
    this.outputs = new ReplicaOutputs(this, raft, log);
    this.received = new ForwardedRequests(setup);
    this.search = new LeaderSearch(setup.self(), raft::members);
    this.ledNanos = now();
    this.nextOfferNanos =
        ledNanos + OFFER_TIMEOUTS * setup.settings().raft().electionTimeoutNanos();
  }

  /**
   * @param hasState whether the machine can be brought to where the log goes on
   */
  void start(long incarnation, boolean hasState) {
    long now = now();
    log.started(now);
    outputs.carryOut(
        hasState ? raft.start(incarnation, now) : raft.startWithoutState(incarnation, now));
    if (lacksState()) {
      log.lacksState();
    }
    setAlarm(now);
  }

  /** Gives the protocol an input and carries out what comes of it. */
  void step(RaftInput input) {
    long now = now();
    ledNanos = leader().isPresent() ? now : ledNanos;
    List<Output> todo;
    try {
      todo = raft.on(input, now);
    } catch (RuntimeException broken) {
      throw BrokenReplicaException.mark(setup.brokenMark(), broken);
    }
    setup.surroundings().stepped(setup.group(), setup.self(), input, todo);
    outputs.carryOut(todo);
    setAlarm(now);
  }

  void persisted(long write) {
    outputs.persisted(write);
    step(new RaftInput.Persisted(write));
  }

  void stateDurable(long index) {
    LogPosition known = raft.log().snapshot();
    LogPosition now = index > known.index() ? raft.log().before(index + 1) : known;
    step(new RaftInput.SnapshotTaken(now));
  }

  long now() {
    return setup.surroundings().nanoTime();
  }

  /** Time may have come for the protocol or for waiting requests. */
  void tick() {
    isAlarmSet = false;
    delayNanos = 0;
    long now = now();
    handOver.tick(now);
    forwarding.expire(now);
    pendingFrames.expire(
        now - setup.settings().requestTimeoutNanos(), "not committed in time; it still may be");
    step(new RaftInput.Tick());
    seekLeader(now);
    log.notBegun(raft.missingToBegin(), now);
    if (raft.isResting()
        && forwarding.waitsSince(now - 2 * setup.settings().raft().electionTimeoutNanos())) {
      doubtLeader();
    }
  }

  /**
   * The leader did not serve a request: perhaps it leads no more, though its node can be reached.
   */
  private void doubtLeader() {
    leader()
        .filter(raft::isReachable)
        .ifPresent(
            leader -> {
              step(new RaftInput.PeerUnreachable(leader));
              step(new RaftInput.PeerReachable(leader));
            });
  }

  /**
   * A replica that hears no leader for long may have been away while the group moved: then the
   * nodes that it knows can name the leader. They are asked with one request only: mostly, nobody
   * leads.
   */
  private void seekLeader(long now) {
    if (leader().isEmpty()
        && now - ledNanos >= SEEK_TIMEOUTS * setup.settings().raft().electionTimeoutNanos()) {
      forwarding.forwardOneHeld(search.next());
    }
  }

  RoleKind role() {
    return raft.role();
  }

  /** Returns whether the machine must not be asked, because its state is lost. */
  boolean lacksState() {
    return raft.lacksState();
  }

  long term() {
    return raft.term();
  }

  long commitIndex() {
    return raft.commitIndex();
  }

  /** Returns the members that this replica goes by. */
  Members members() {
    return raft.members();
  }

  Optional<NodeId> leader() {
    return raft.leader();
  }

  void onReply(ReplicaCommand.ForwardedReply reply) {
    boolean refused = forwarding.onReply(reply.requestId(), reply.outcome());
    if (refused && reply.outcome() instanceof CarriedOutcome.Rejected refusal) {
      search.refused(reply.from(), refusal);
      if (leader().equals(Optional.of(reply.from())) && !refusal.leader().equals(leader())) {
        doubtLeader();
      }
    } else if (reply.outcome() instanceof CarriedOutcome.Committed
        && search.answered(reply.from())) {
      setup.users().leaderChanged(new Leadership(0, Optional.of(reply.from())));
    }
  }

  /** Nobody tells a replica that is no member who leads next: it must not wait for the dead. */
  void happened(RaftInput input) {
    if (input instanceof RaftInput.PeerReachable found) {
      forwarding.onReachable(found.node(), true);
    } else if (input instanceof RaftInput.PeerUnreachable lost) {
      forwarding.onReachable(lost.node(), false);
      if (raft.isResting() && leader().equals(Optional.of(lost.node())) && !forwarding.isBusy()) {
        delayNanos = setup.stagger().nextDelayNanos(now());
      }
      if (search.guess().isPresent()) {
        forwarding.onLost(lost.node());
        search.lost(lost.node());
      }
    } else if (input instanceof RaftInput.SnapshotTaken taken) {
      setup.logShare().snapshotHas(taken.writtenBytes());
    } else if (input instanceof RaftInput.SnapshotChunkStored stored && stored.complete()) {
      setup.logShare().snapshotHas(stored.file().lengthBytes());
    }
    step(input);
  }

  /** Somebody waits for this group, here or on another node: its election is not held back. */
  void endDelay() {
    if (delayNanos > 0) {
      delayNanos = 0;
      step(new RaftInput.Tick());
    }
  }

  boolean couldHandOver(NodeId target) {
    return raft.couldHandOver(target, now());
  }

  /** Commits then wait for two others instead of this node's disk, and one of them may fail. */
  void handOverIfDiskIsBehind() {
    raft.successorOfSlowDisk(now())
        .ifPresent(target -> handOver.on(new ReplicaCommand.OfferLeadership(target)));
  }

  /** Offers leadership to the node that is to lead, every so often. */
  void offerToPreferred() {
    if (now() >= offerDueNanos()) {
      nextOfferNanos = now() + OFFER_TIMEOUTS * setup.settings().raft().electionTimeoutNanos();
      NodeId preferred = setup.settings().preferredLeader().orElseThrow();
      handOver.on(new ReplicaCommand.OfferLeadership(preferred));
    }
  }

  /** Returns when the next offer is due: never, unless this replica leads in another's place. */
  private long offerDueNanos() {
    Optional<NodeId> preferred = setup.settings().preferredLeader();
    return preferred.isPresent()
            && !preferred.get().equals(setup.self())
            && role() == RoleKind.LEADER
        ? nextOfferNanos
        : Long.MAX_VALUE;
  }

  /**
   * Tells the followers that their leader stops, if this replica leads. Its node lives, so at rest
   * they would not miss it. A request for a pre-vote says that, and binds nobody.
   */
  private void resign() {
    if (role() == RoleKind.LEADER) {
      RaftMessage request = new RaftMessage.RequestPreVote(raft.term(), raft.log().last());
      members().quorums().peersOf(setup.self()).forEach(peer -> send(peer, request));
    }
  }

  Leadership leadership() {
    return new Leadership(raft.term(), raft.leader());
  }

  long incarnation() {
    return raft.incarnation();
  }

  GroupStatus status() {
    return new GroupStatus(
        setup.group(),
        setup.self(),
        raft.role(),
        raft.term(),
        raft.leader(),
        raft.commitIndex(),
        raft.log().last().index(),
        raft.log().snapshot().index(),
        raft.committedMembers(),
        fed(),
        lacksState());
  }

  /**
   * Returns whether the group may count on this replica, now or after a change of members that is
   * under way, or until it has handed over.
   */
  boolean isNeeded() {
    return role() == RoleKind.LEADER
        || (!memberCheck.isOutside()
            && (!raft.areMembersCertain()
                || Stream.of(raft.members(), raft.committedMembers())
                    .anyMatch(members -> members.all().contains(setup.self()))));
  }

  /**
   * This replica shall be deleted, and may be needed. If it hears no leader, one is asked.
   *
   * @param nodes that have the group now, as far as is known
   */
  void checkMembers(List<NodeId> nodes) {
    search.suggest(nodes);
    memberCheck.ask();
  }

  /** Returns the members, encoded; empty while a change of them is not committed. */
  Bytes agreedMembers() {
    Members committed = raft.committedMembers();
    return committed.equals(raft.members()) ? committed.encode() : Bytes.EMPTY;
  }

  private Map<NodeId, Integer> fed() {
    fed.keySet().retainAll(raft.members().learners());
    return Map.copyOf(fed);
  }

  /** The replica stops: everyone who waits is answered. */
  void stop() {
    handOver.end();
    membersChange.giveUp("the replica stopped; see later whether the change was begun");
    pendingFrames.giveUp("the replica stopped");
    forwarding.stop();
    outputs.endRefill();
    setup.overflow().end();
    setup.logShare().leave();
    setup.alarm().cancel();
    resign();
  }

  /** Has those who wait for a leader learn of it, or that there is none. */
  void leaderChanged(Optional<NodeId> leader, boolean isThis) {
    delayNanos = 0;
    leader.ifPresent(known -> forwarding.onLeader(known, now()));
    leader.ifPresent(known -> memberCheck.leaderHeard());
    leader.ifPresentOrElse(known -> search.end(), search::begin);
    if (isThis) {
      // By then a preferred leader that is there has answered.
      nextOfferNanos =
          Math.max(nextOfferNanos, now() + setup.settings().raft().electionTimeoutNanos());
    } else {
      leader.ifPresent(forwarding::forwardHeld);
      leader.ifPresent(next -> handOver.end());
    }
  }

  /** Keeps a request until there is a leader, or until its time is over. */
  void hold(Request request) {
    if (request.replyTo() instanceof RemoteReply remote) {
      // The node that was asked holds it: a request is forwarded once, never in a circle.
      remote.rejected(
          Reason.NO_LEADER, setup.self() + " does not lead", raft.leader().or(search::guess));
    } else {
      forwarding.hold(request);
      setAlarm(now());
    }
  }

  /** Gives a request to the leader, if this node was asked. */
  void forward(Request request, NodeId leader) {
    if (request.replyTo() instanceof RemoteReply) {
      hold(request);
    } else {
      forwarding.forward(request, leader);
      setAlarm(now());
    }
  }

  void send(ReplicaCommand.ChunkRead chunk) {
    RaftMessage.InstallSnapshot message = chunk.message();
    long end = message.offset() + message.chunk().size();
    fed.put(chunk.to(), (int) (100 * end / Math.max(1, message.file().lengthBytes())));
    send(chunk.to(), chunk.message());
  }

  void send(NodeId to, RaftMessage message) {
    RaftItem item = new RaftItem(setup.group(), raft.header(), message);
    setup.gateway().tell(new GatewayCommand.Send(to, item));
  }

  void readLocally(ReplicaCommand.LocalRead read) {
    query(List.of(new MachineCommand.Question(read.query(), read.replyTo())));
  }

  void query(List<MachineCommand.Question> questions) {
    giveToMachine(new MachineCommand.Query(questions));
  }

  /** Whether more work for the state machine would be done soon. */
  boolean machineKeepsUp() {
    return isSoon(setup.backlog().ageNanos(now()));
  }

  /** Returns whether another frame would be committed soon. */
  boolean quorumKeepsUp() {
    return isSoon(pendingFrames.ageNanos(now()));
  }

  private boolean isSoon(long nanos) {
    return nanos < setup.settings().requestTimeoutNanos() / 10;
  }

  void giveToMachine(MachineCommand work) {
    setup.backlog().given(now());
    setup.machine().tell(work);
  }

  /** Asks for a tick within a heartbeat interval, also if the group is at rest. */
  void tickSoon() {
    tickBy(now() + setup.settings().raft().heartbeatIntervalNanos());
  }

  private void setAlarm(long nowNanos) {
    long due =
        Math.min(raft.wakeAtNanos() + delayNanos, Math.min(offerDueNanos(), handOver.dueNanos()));
    if (forwarding.isBusy()) {
      due = Math.min(due, nowNanos + setup.settings().raft().heartbeatIntervalNanos());
    }
    tickBy(due);
  }

  /** Sets the alarm anew only when it is needed earlier: deadlines mostly move away. */
  private void tickBy(long due) {
    if (isAlarmSet && alarmNanos - due <= 0) {
      return;
    }
    isAlarmSet = true;
    alarmNanos = due;
    setup.alarm().set(due);
  }
}
