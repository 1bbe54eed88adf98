package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Codec;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.BrokenReplicaException;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.ElectionStagger;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.client.Forwarding;
import io.troupe.actors.internal.group.client.GroupRecipient;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.log.JournalQueue;
import io.troupe.actors.internal.group.log.LogActor;
import io.troupe.actors.internal.group.log.LogBudget;
import io.troupe.actors.internal.group.log.LogCommand;
import io.troupe.actors.internal.group.log.LogMemory;
import io.troupe.actors.internal.group.log.LogOverflow;
import io.troupe.actors.internal.group.machine.MachineActor;
import io.troupe.actors.internal.group.machine.MachineBacklog;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import io.troupe.actors.internal.group.snapshot.LazySnapshotActor;
import io.troupe.actors.internal.group.snapshot.SnapshotActor;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.upgrade.LogWithoutMembers;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.support.Promises;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of a Raft group. Waits until its log is read back, then follows, stands for election
 * or leads. Its log, machine and snapshots are its children and end with it.
 */
public final class ReplicaActor {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaActor.class);

  /** The setup of a replica, from its node and its group. */
  public record Setup(
      ReplicatedGroup<Object, Object, Object> group,
      NodeId self,
      Members configured,
      ReplicaSettings settings,
      JournalPlugin journal,
      Path snapshotDirectory,
      Surroundings surroundings,
      LeadershipUsers users,
      CatchUpPermits refills,
      LogMemory logMemory,
      LogBudget logBudget,
      JournalQueue journalQueue,
      ByteBudget snapshotBudget,
      Deadlines deadlines,
      ElectionStagger stagger,
      Promises promises,
      ActorRef<GatewayCommand> gateway,
      ActorRef<SupervisorCommand> keeper) {
    /** The file that says that this replica is broken. */
    private Path brokenMark() {
      return snapshotDirectory.resolveSibling(group.id() + ".broken");
    }
  }

  private ReplicaActor() {}

  public static Behavior<ReplicaCommand> create(Setup setup) {
    return Behaviors.setup(
        context ->
            Behaviors.withStash(
                setup.settings().maxPendingCommands() + 1024,
                stash -> {
                  try {
                    BrokenReplicaException.requireNone(setup.brokenMark());
                  } catch (BrokenReplicaException broken) {
                    setup.keeper().tell(failed(broken).toKeeper(context.getSelf()));
                    return Behaviors.stopped();
                  }
                  Replica.Setup parts = spawnParts(context, setup);
                  return recovering(
                      context, stash, setup, parts, new StoredState(setup.group().isOnDisk()));
                }));
  }

  /** Returns under which id the journal has a replica's log. */
  public static String persistenceId(GroupId group, NodeId node) {
    return "troupe-" + group + "-" + node;
  }

  static ReplicaCommand.Failed failed(BrokenReplicaException broken) {
    return new ReplicaCommand.Failed("the replica is broken", broken, true);
  }

  /** Stops this replica because a part of it cannot go on. */
  static Behavior<ReplicaCommand> failed(Replica replica, ReplicaCommand.Failed failure) {
    replica.stop();
    replica.setup.keeper().tell(failure.toKeeper(replica.setup.replica()));
    return Behaviors.stopped();
  }

  /**
   * The replica takes no part before its parts are there.
   *
   * @param stored what the snapshots and the machine have said by now
   */
  private static Behavior<ReplicaCommand> recovering(
      ActorContext<ReplicaCommand> context,
      StashBuffer<ReplicaCommand> stash,
      Setup setup,
      Replica.Setup parts,
      StoredState stored) {
    return Behaviors.receive(ReplicaCommand.class)
        .onMessage(
            ReplicaCommand.SnapshotsOpened.class,
            opened -> {
              parts.logShare().snapshotHas(opened.newestBytes());
              stored.snapshotsAre(opened.positions());
              return stash.unstashAll(recovering(context, stash, setup, parts, stored));
            })
        .onMessage(
            ReplicaCommand.StateOpened.class,
            opened -> {
              stored.machineHas(opened.appliedIndex());
              return stash.unstashAll(recovering(context, stash, setup, parts, stored));
            })
        .onMessage(
            ReplicaCommand.LogRecovered.class,
            recovered -> {
              if (!stored.isKnown()) {
                stash.stash(recovered);
                return Behaviors.same();
              }
              RaftReplica raft =
                  new RaftReplica(
                      setup.settings().raft(),
                      setup.self(),
                      setup.configured(),
                      setup.settings().mayBegin(),
                      recovered.state(),
                      setup.surroundings().newRandom(),
                      setup.promises());
              long incarnation =
                  Math.max(
                      recovered.state().incarnation() + 1,
                      setup.surroundings().currentTimeMillis());
              Forwarding forwarding =
                  new Forwarding(
                      setup.group().id(),
                      parts.queries(),
                      parts.gateway(),
                      setup.settings().maxCommandBytes(),
                      setup.settings().requestTimeoutNanos(),
                      setup.settings().raft().electionTimeoutNanos(),
                      incarnation << 20);
              Replica replica = new Replica(parts, forwarding, raft);
              replica.start(incarnation, stored.reaches(raft.log().snapshot()));
              if (raft.lacksState() && raft.members().all().equals(List.of(setup.self()))) {
                giveUp(stash);
                return failed(replica, stored.lostForGood(raft.log().snapshot()));
              }
              return stash.unstashAll(ReplicaBehavior.of(context, replica));
            })
        .onMessage(
            ReplicaCommand.Failed.class,
            failure -> {
              giveUp(stash);
              setup.keeper().tell(failure.toKeeper(context.getSelf()));
              return Behaviors.stopped();
            })
        .onMessage(
            SnapshotCommand.class,
            work -> {
              parts.snapshots().tell(work);
              return Behaviors.same();
            })
        .onMessage(ReplicaCommand.FromPeer.class, lost -> Behaviors.same())
        .onMessage(ReplicaCommand.ForwardedWrite.class, ReplicaActor::refuse)
        .onMessage(ReplicaCommand.ForwardedRead.class, ReplicaActor::refuse)
        .onAnyMessage(
            early -> {
              if (stash.isFull()) {
                LOG.warn("group {}: too much to do while recovering", setup.group().id());
                early.giveUp("the replica is still reading its log");
              } else {
                stash.stash(early);
              }
              return Behaviors.same();
            })
        .onSignal(
            PostStop.class,
            stop -> {
              giveUp(stash);
              return Behaviors.same();
            })
        .build();
  }

  /** Refuses a forwarded request: its sender can find a better node meanwhile. */
  private static Behavior<ReplicaCommand> refuse(ReplicaCommand forwarded) {
    forwarded.giveUp("the replica is still reading its log");
    return Behaviors.same();
  }

  private static void giveUp(StashBuffer<ReplicaCommand> stash) {
    stash.forEach(early -> early.giveUp("the replica stopped before it had read its log"));
    stash.clear();
  }

  /** A part that stops of itself says why before; this is for one that could not. */
  private static ReplicaCommand stopped(String part) {
    return new ReplicaCommand.Failed(
        part + " stopped", new IllegalStateException("see the error logged before"), false);
  }

  private static LazySnapshotActor prepareSnapshots(
      ActorContext<ReplicaCommand> context, Setup setup, LogOverflow overflow) {
    SnapshotActor.Setup snapshots =
        new SnapshotActor.Setup(
            setup.group().id(),
            setup.snapshotDirectory(),
            setup.settings().snapshotChunkBytes(),
            setup.settings().raft().maxInflightBytes(),
            setup.snapshotBudget(),
            overflow,
            context.getSelf());
    context.spawn(SnapshotActor.prepare(snapshots), "directory", TroupeDispatcher.IO);
    return new LazySnapshotActor(
        () -> {
          ActorRef<SnapshotCommand> actor =
              context.spawn(SnapshotActor.create(snapshots), "snapshots", TroupeDispatcher.IO);
          context.watchWith(actor, stopped("the keeper of snapshots"));
          return actor;
        });
  }

  private static Replica.Setup spawnParts(ActorContext<ReplicaCommand> context, Setup setup) {
    ActorRef<ReplicaCommand> self = context.getSelf();
    setup
        .gateway()
        .tell(
            new GatewayCommand.Register(
                Addressee.group(setup.group().id()), new GroupRecipient(self, setup.gateway())));
    String persistenceId = persistenceId(setup.group().id(), setup.self());
    LogOverflow overflow =
        new LogOverflow(
            setup.group().id(),
            setup.snapshotDirectory(),
            setup.logMemory(),
            setup.settings().raft().usualLogBytes());
    LogWithoutMembers upgrade =
        new LogWithoutMembers(
            setup.group().id(),
            setup.self(),
            setup.configured().voters(),
            setup.snapshotDirectory());
    ActorRef<LogCommand> log =
        Adapter.toTyped(
            Adapter.actorOf(
                context,
                LogActor.props(
                    persistenceId, setup.journal(), setup.journalQueue(), overflow, upgrade, self),
                "log"));
    LazySnapshotActor snapshots = prepareSnapshots(context, setup, overflow);
    MachineBacklog backlog = new MachineBacklog();
    ActorRef<MachineCommand> machine =
        context.spawn(
            MachineActor.create(
                setup.group(),
                setup.settings().skippedIndexes(),
                self,
                self.narrow(),
                backlog::done),
            "machine",
            setup.group().isOnDisk() ? TroupeDispatcher.DISK_MACHINES : TroupeDispatcher.SELECTOR);
    context.watchWith(log, stopped("the log"));
    context.watchWith(machine, stopped("the state machine's host"));
    LogBudget.Share share =
        setup
            .logBudget()
            .join(
                setup.group().isOnDisk(),
                kept -> self.tell(new ReplicaCommand.Happened(new RaftInput.ShortenLog(kept))));
    Codec<Object> queries = setup.group().queries();
    return new Replica.Setup(
        setup.group().id(),
        setup.self(),
        setup.settings(),
        queries,
        setup.group().replies(),
        setup.surroundings(),
        setup.gateway(),
        log,
        overflow,
        share,
        context.getSystem().dispatchers().lookup(TroupeDispatcher.IO),
        machine,
        backlog,
        snapshots,
        setup.deadlines().newAlarm(() -> self.tell(new ReplicaCommand.Tick())),
        setup.stagger(),
        setup.users(),
        setup.refills(),
        self,
        setup.keeper(),
        setup.brokenMark());
  }
}
