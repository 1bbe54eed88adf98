package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Codec;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.Leadership;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.common.BrokenReplicaException;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.client.ForwardedRequests;
import io.troupe.actors.internal.group.client.Forwarding;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.client.PeerMessage;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.log.LogReply;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.machine.MachineReply;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.actors.internal.group.snapshot.SnapshotReply;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the protocol of one replica. It owns the objects that do the work and passes each message
 * to one of them. They may look at the protocol, and give it inputs only through {@link #step}.
 * Belongs to the replica actor.
 */
final class Replica {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final GroupContext context;
  private final RaftReplica raft;
  private final long incarnation;
  private final Path brokenMark;
  private final ReplicaData data;
  private final LeadershipUsers users;
  private final ReplicaTimer timer;
  private final OperatorLog operatorLog;
  private final PeerSender peers;
  private final Copies copies;
  private final RefusedRequest refused;
  private final ForwardedRequests received;
  private final RequestRouter router;
  private final MemberCheck memberCheck;
  private final MembersChange membersChange;
  private final HandOver handOver;
  private final RecentState recent;
  private final WatchNotice watchNotice;
  private final LeaderReads reads;
  private final ReplicaOutputs outputs;
  private final Role follower;
  private final Role candidate;
  private final Role leader;
  private final ReplicaReports reports;

  /** The protocol's role at the end of the last message. */
  private Role role;

  Replica(
      ReplicaActor.Setup setup,
      ActorRef<ReplicaCommand> self,
      ReplicaData data,
      RaftReplica raft,
      OldCopyGuard guard,
      long incarnation) {
    this.context = setup.context();
    this.raft = raft;
    this.incarnation = incarnation;
    this.brokenMark = setup.brokenMark();
    this.data = data;
    this.reports = new ReplicaReports(guard);
    this.users = setup.neighbors().users();
    Gateway gateway = setup.neighbors().gateway();
    Codec<Object> queries = setup.group().queries();
    Consumer<RaftInput> step = this::step;

    this.timer =
        new ReplicaTimer(context, self, setup.node().deadlines(), setup.node().elections());
    this.operatorLog = new OperatorLog(context);
    this.peers = new PeerSender(context.group(), raft, gateway);
    this.copies = new Copies(setup, self, peers, step);
    raft.limitCopies(copies);
    this.refused = new RefusedRequest(context, data.catchUp(), self);
    this.received = new ForwardedRequests(context, queries, setup.group().replies());
    // Incarnations may differ by only one. The clock keeps the ids of two busy ones apart.
    long firstId = Math.max(incarnation, context.surroundings().currentTimeMillis()) << 20;
    Forwarding forwarding = new Forwarding(context, queries, gateway, firstId);
    this.router = new RequestRouter(context, raft, step, forwarding, users);
    this.memberCheck = new MemberCheck(context, raft, router);
    this.membersChange = new MembersChange(step);
    this.handOver = new HandOver(context, raft, step, users, self);

    this.recent = new RecentState(data.machine());
    this.watchNotice = new WatchNotice(context, raft, router);
    FollowerReads followerReads = new FollowerReads(context, raft, router, data.machine(), recent);
    this.reads = new LeaderReads(context, self, peers, raft, step, router, data.machine(), recent);
    LeaderWrites writes =
        new LeaderWrites(
            context,
            setup.group().commands(),
            raft,
            step,
            router,
            data,
            setup.node().pacer(),
            timer);
    this.follower = new FollowerRole(raft, router, followerReads, timer);
    this.candidate = new CandidateRole(router);
    this.leader = new LeaderRole(context, writes, reads, membersChange, handOver, router, timer);
    this.role = follower;
    this.outputs =
        new ReplicaOutputs(
            context,
            raft,
            data,
            peers,
            copies,
            operatorLog,
            guard,
            writes,
            reads,
            membersChange,
            handOver,
            this::onRoleChanged);
  }

  /**
   * @param hasState whether the state machine can be brought to where the log goes on
   * @param copyNeeded the last position that the machine could not apply without a copy
   */
  void start(boolean hasState, LogPosition copyNeeded) {
    long now = context.now();
    outputs.carryOut(
        hasState
            ? raft.startWithoutStateAt(copyNeeded, incarnation, now)
            : raft.startWithoutState(incarnation, now));
    if (raft.lacksState()) {
      operatorLog.lacksState();
    }
    limitLog();
    setAlarm();
  }

  /**
   * Handles one message.
   *
   * @throws BrokenReplicaException if the protocol fails a safety check
   */
  void handle(ReplicaCommand command) {
    reports.before(command);
    switch (command) {
      case Request request -> take(request);
      case ReplicaTimer.Flush _ -> {
        timer.onFlush();
        role.onFlush();
      }
      case LogReply.Persisted persisted -> {
        outputs.persisted(persisted.write());
        progress(new RaftInput.Persisted(persisted.write()));
      }
      case PeerMessage.Raft message -> {
        receive(message);
        refused.after(message);
      }
      case LeaderReads.Supported supported -> {
        reads.onSupported(supported);
        role.onProgress();
      }
      case PeerMessage.Forwarded forwarded -> received.decode(forwarded).ifPresent(this::take);
      case PeerMessage.Reply reply -> {
        if (router.onReply(reply)) {
          retryHeld();
        }
      }
      case ReplicaCommand.Tick _ -> tick();
      case ClientCommand client -> onClient(client);
      default -> onLocal(command);
    }
    followRole();
    copies.askForArrival();
    setAlarm();
  }

  private void receive(PeerMessage.Raft message) {
    if (message.message() instanceof RaftMessage.RequestPreVote) {
      endElectionDelay(); // the one whose turn it is shall lead, not the one that was asked
    }
    raft.setMachineFull(data.log().hasNoRoomFor(data.machine().framesToApply()));
    if (!(message.message() instanceof RaftMessage.TimeoutNow && data.machine().isUnfitToLead())) {
      progress(new RaftInput.Received(message.from(), message.header(), message.message()));
    }
    if (users.isWatched()
        && message.message() instanceof RaftMessage.AppendEntries append
        && !append.frames().isEmpty()) {
      watchNotice.sendIfDue();
    }
  }

  private void onClient(ClientCommand command) {
    switch (command) {
      case ClientCommand.ConfirmLeader confirm -> role.onConfirmLeader(confirm);
      case ClientCommand.LocalRead read -> readLocal(read);
      case ClientCommand.GetStatus get -> get.result().complete(status());
      case ClientCommand.GetLag get -> get.result().complete(raft.lag());
      case ClientCommand.GetReport get -> reports.answer(get, context.self(), raft, data.machine());
      case ClientCommand.DropLog drop -> {
        if (raft.log().start().index() < drop.index()) {
          step(new RaftInput.ShortenLog(0));
        } else {
          data.log().confirmDeletion();
        }
        drop.isDropped().complete(data.hasDropped(drop.index()));
      }
      case ClientCommand.GoOnAlone alone -> membersChange.begin(alone);
      case ClientCommand.HandOver asked -> handOver.begin(asked);
      case ClientCommand.OfferLeadership offer -> handOver.offer(offer.target());
      case ClientCommand.AskForLeaderAt ask -> router.askForLeaderAt(ask.node());
      case ClientCommand.Retire retire -> memberCheck.refuse(retire);
      default -> unexpected(command);
    }
  }

  private void readLocal(ClientCommand.LocalRead read) {
    if (raft.lacksState() || (read.mayAskLeader() && isCatchingUp())) {
      take(new Request.Read(read.query(), read.replyTo(), context.now(), 0));
    } else {
      data.machine().query(List.of(new MachineCommand.Question(read.query(), read.replyTo())));
    }
  }

  private boolean isCatchingUp() {
    return !role.equals(leader)
        && (!data.machine().answersSoon() || (raft.isBehind() && raft.leader().isPresent()));
  }

  /** Handles a message of a child actor, or of the node. */
  private void onLocal(ReplicaCommand command) {
    switch (command) {
      case ReplicaCommand.Happened happened -> onInput(happened.input());
      case MachineReply.Durable durable -> {
        data.log().stateHas(durable.stateBytes());
        limitLog();
        LogPosition known = raft.log().snapshot();
        boolean isNewer = durable.index() > known.index();
        step(
            new RaftInput.SnapshotTaken(
                isNewer ? raft.log().before(durable.index() + 1) : known, 0));
      }
      case LogReply.RoomChanged _ -> limitLog();
      case MachineReply.Restored _ -> {
        data.machine().onRestored();
        data.catchUp().release();
      }
      case SnapshotCommand work -> data.snapshots().tell(work);
      case SnapshotReply.ChunkRead chunk -> copies.add(chunk.to(), chunk.message());
      case SnapshotReply.Installed installed ->
          data.catchUp().onInstalled(installed.readBytes(), installed.allBytes());
      case RefusedRequest.PermitFree _ -> refused.take().ifPresent(this::receive);
      case Copies.Granted granted -> copies.onGranted(granted);
      case HandOver.UsersFinished finished -> handOver.onFinished(finished);
      default -> unexpected(command);
    }
  }

  private void limitLog() {
    data.log().newLimits().ifPresent(this::step);
  }

  private void unexpected(ReplicaCommand command) {
    LOG.error(
        "group {}: the replica does not handle {}: this is a defect", context.group(), command);
  }

  private void onInput(RaftInput input) {
    switch (input) {
      case RaftInput.PeerReachable found -> router.onReachable(found.node());
      case RaftInput.PeerUnreachable lost -> {
        if (raft.isResting()
            && raft.leader().equals(Optional.of(lost.node()))
            && !router.isBusy()) {
          timer.delayElection();
        }
        router.onUnreachable(lost.node());
        copies.end(lost.node());
        refused.forget();
      }
      case RaftInput.SnapshotTaken taken -> data.log().snapshotHas(taken.writtenBytes());
      case RaftInput.SnapshotChunkStored stored -> {
        if (raft.lacksState() || stored.position().index() > raft.commitIndex()) {
          data.catchUp().onStored(stored.nextOffset(), stored.file().lengthBytes());
        }
        if (stored.complete()) {
          data.log().snapshotHas(stored.file().lengthBytes());
        }
      }
      case RaftInput.Received _,
          RaftInput.Persisted _,
          RaftInput.Propose _,
          RaftInput.Read _,
          RaftInput.Tick _,
          RaftInput.SnapshotFailed _,
          RaftInput.ShortenLog _,
          RaftInput.LimitLog _,
          RaftInput.SnapshotBeingRead _,
          RaftInput.SnapshotUnavailable _,
          RaftInput.TransferLeadership _,
          RaftInput.LeadFirst _,
          RaftInput.ChangeMembers _,
          RaftInput.GoOnAlone _,
          RaftInput.CopyPermitted _,
          RaftInput.FollowerWatched _,
          RaftInput.RequestUnanswered _,
          RaftInput.RequestRefused _ -> {}
    }
    step(input);
    if (input instanceof RaftInput.ShortenLog) {
      outputs.archiveOldFrames(); // what a member needs leaves the heap all the same
    }
  }

  /** Gives the protocol an input and carries out what comes of it. */
  private void step(RaftInput input) {
    List<Output> todo;
    try {
      todo = raft.on(input, context.now());
    } catch (UncheckedIOException unreadable) {
      throw unreadable; // of an archived frame: the next start reads it from the journal
    } catch (RuntimeException broken) {
      throw BrokenReplicaException.mark(brokenMark, broken);
    }
    context.surroundings().stepped(context.group(), context.self(), input, todo);
    outputs.carryOut(todo);
  }

  /** Does the same with an input that may make room for more writes. */
  private void progress(RaftInput input) {
    step(input);
    role.onProgress();
  }

  private void take(Request request) {
    if (data.machine().isDestroyed()) {
      request.replyTo().rejected(Reason.DESTROYED, ReplicaMachine.DESTROYED, Optional.empty());
    } else {
      endElectionDelay(); // first, or the request would go to the leader that is lost
      if (!recent.answer(request)) {
        role.onRequest(request);
      }
    }
  }

  /** Somebody waits for this group, here or on another node: its election is not held back. */
  private void endElectionDelay() {
    if (timer.endElectionDelay()) {
      tickProtocol();
    }
  }

  private void tickProtocol() {
    long delay = unfitDelayNanos();
    if (delay == 0 || context.now() >= raft.wakeAtNanos() + delay) {
      step(new RaftInput.Tick());
    }
  }

  /**
   * A follower that could not serve stands after the others. It does stand, as it may be the only
   * one with all committed entries.
   */
  private long unfitDelayNanos() {
    return raft.role() == RoleKind.FOLLOWER && data.machine().isUnfitToLead()
        ? context.electionTimeoutNanos()
        : 0;
  }

  private void tick() {
    timer.onTick();
    long now = context.now();
    handOver.expire(now);
    router.expire(now);
    role.expire(now);
    tickProtocol();
    router.onTick(now);
    operatorLog.notBegun(raft.missingToBegin(), now);
    role.onTick();
    if (role.equals(leader) && data.machine().isUnfitToLead()) {
      handOver.leaveUnfitMachine(data.machine().isRestoring());
    }
    retryHeld();
  }

  /** Tries the requests again that came back from a node which does not lead. */
  private void retryHeld() {
    for (Request request : router.takeHeld()) {
      take(request);
    }
  }

  private void onRoleChanged(Output.RoleChanged now) {
    users.leaderChanged(new Leadership(now.term(), now.leader()));
    timer.endElectionDelay();
    now.leader().ifPresent(known -> memberCheck.leaderHeard());
    router.leaderChanged(now.leader());
    handOver.leaderChanged(now.leader());
  }

  private void followRole() {
    Role next =
        switch (raft.role()) {
          case FOLLOWER -> follower;
          case CANDIDATE -> candidate;
          case LEADER -> leader;
        };
    if (!next.equals(role)) {
      role.leave();
      role = next;
      role.enter();
    }
  }

  private void setAlarm() {
    long delay = timer.electionDelayNanos() + unfitDelayNanos();
    timer.wakeBy(Math.min(raft.wakeAtNanos() + delay, handOver.dueNanos()));
    if (router.isBusy()) {
      timer.wakeSoon();
    }
  }

  private GroupStatus status() {
    return new GroupStatus(
        context.group(),
        context.self(),
        raft.role(),
        raft.term(),
        raft.leader(),
        raft.commitIndex(),
        raft.log().last().index(),
        raft.log().snapshot().index(),
        raft.committedMembers(),
        peers.snapshotPercentages(),
        raft.lacksState());
  }

  /** Returns whether the group may count on this replica, so that it must not be deleted. */
  boolean isNeeded() {
    return memberCheck.isNeeded();
  }

  /** Answers everyone who waits, and stops the protocol. May be called again. */
  void stop() {
    reports.withdraw();
    role.leave();
    handOver.end();
    outputs.giveUp();
    router.stop();
    copies.endAll();
    data.release();
    timer.cancel();
    outputs.carryOut(raft.stop(context.now()));
  }
}
