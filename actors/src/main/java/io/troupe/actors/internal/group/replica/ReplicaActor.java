package io.troupe.actors.internal.group.replica;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.BrokenReplicaException;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaStorage;
import io.troupe.actors.internal.group.client.GroupRecipient;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.client.PeerMessage;
import io.troupe.actors.internal.group.log.LogReply;
import io.troupe.actors.internal.group.log.ReplicaLog;
import io.troupe.actors.internal.group.machine.MachineReply;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import io.troupe.actors.internal.group.snapshot.ReplicaSnapshots;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.actors.internal.group.snapshot.SnapshotReply;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.history.StaleDiskDetector;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.support.Promises;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of a Raft group. Waits until its log is read back, and then becomes a {@link
 * ReplicaBehavior}. Its log, state machine and snapshots are its children and end with it.
 */
public final class ReplicaActor {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaActor.class);
  private static final String RECOVERING = "the replica is still reading its log";

  /**
   * The time between the batches of a spared follower. With the ticks of Pekko's scheduler, up to
   * 100 ms.
   */
  private static final Duration SPARE_INTERVAL = Duration.ofMillis(80);

  /** Room in the stash beyond this node's requests. */
  private static final int EXTRA_STASHED = 1024;

  /**
   * The replica to run.
   *
   * @param configured the group's first members
   * @param beginPermit whether this replica may call the election that begins the group
   * @param promises what leases stand on
   * @param copyNeeded passes a {@link MachineReply.CopyNeeded} on to the replica's next life
   */
  public record Setup(
      GroupContext context,
      ReplicatedGroup<Object, Object, Object> group,
      Members configured,
      BooleanSupplier beginPermit,
      ReplicaStorage storage,
      NodeResources node,
      StaleDiskDetector staleDisks,
      ReplicaIncarnations incarnations,
      Promises promises,
      AtomicReference<LogPosition> copyNeeded,
      Neighbors neighbors) {
    /** Returns the file that says that this replica failed a safety check. */
    Path brokenMark() {
      return storage.snapshotDirectory().resolveSibling(group.id() + ".broken");
    }
  }

  /** The parties on this node that a replica reports to. */
  public record Neighbors(
      LeadershipUsers users, Gateway gateway, ActorRef<SupervisorCommand> supervisor) {}

  private final ActorContext<ReplicaCommand> actor;
  private final StashBuffer<ReplicaCommand> stash;
  private final Setup setup;
  private final GroupContext context;
  private final ReplicaData data;
  private final StoredState stored;

  private ReplicaActor(
      ActorContext<ReplicaCommand> actor, StashBuffer<ReplicaCommand> stash, Setup setup) {
    this.actor = actor;
    this.stash = stash;
    this.setup = setup;
    this.context = setup.context();
    this.stored = new StoredState(setup.group().isOnDisk());
    GroupRecipient.register(context.group(), actor.getSelf(), setup.neighbors().gateway());
    ReplicaLog log =
        ReplicaLog.open(
            actor,
            context,
            setup.storage(),
            setup.node().logs(),
            setup.configured().voters(),
            setup.group().isOnDisk());
    Path directory = setup.storage().snapshotDirectory();
    this.data =
        new ReplicaData(
            log,
            ReplicaSnapshots.open(
                actor,
                context,
                directory,
                setup.node().snapshotBytes(),
                setup.node().bulk()::isUnderstood,
                log::forgetUpTo),
            ReplicaMachine.start(actor, context, setup.group()),
            setup.node().catchUps().newPermit(setup.group().isOnDisk()));
  }

  public static Behavior<ReplicaCommand> create(Setup setup) {
    return Behaviors.setup(actor -> {
      if (setup.staleDisks().isSetAside(setup.context().group())) {
        return ReplicaBehavior.stopped(
            actor, setup.neighbors().supervisor(), OldCopyGuard.setAside());
      }
      try {
        BrokenReplicaException.requireNone(setup.brokenMark());
      } catch (BrokenReplicaException broken) {
        return ReplicaBehavior.stopped(
            actor, setup.neighbors().supervisor(), ReplicaBehavior.failure(broken));
      }
      return Behaviors.withStash(
          setup.context().settings().requests().maxRequests() + EXTRA_STASHED,
          stash -> new ReplicaActor(actor, stash, setup).recovering());
    });
  }

  /** The replica takes no part in its group before all of its children have said what they have. */
  private Behavior<ReplicaCommand> recovering() {
    return Behaviors.receive(ReplicaCommand.class)
        .onMessage(
            SnapshotReply.Opened.class,
            opened -> {
              data.log().snapshotHas(opened.newestBytes());
              stored.snapshotsAre(opened.positions());
              return stash.unstashAll(recovering());
            })
        .onMessage(
            MachineReply.Opened.class,
            opened -> {
              stored.machineHas(opened.appliedIndex());
              data.log().stateHas(opened.stateBytes());
              return stash.unstashAll(recovering());
            })
        .onMessage(LogReply.Recovered.class, this::onRecovered)
        .onMessage(ReplicaCommand.Failed.class, this::fail)
        .onAnyMessage(this::onEarly)
        .onSignal(
            PostStop.class,
            stop -> {
              giveUp();
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<ReplicaCommand> onEarly(ReplicaCommand early) {
    if (early instanceof SnapshotCommand work) {
      data.snapshots().tell(work);
    } else if (early instanceof PeerMessage.Raft || isForwardedWriteOrRead(early)) {
      early.giveUp(RECOVERING); // its sender repeats it, or finds a better node meanwhile
    } else if (stash.isFull()) {
      LOG.warn(
          "group {}: a message is dropped, because too many wait for the replica to read its log",
          context.group());
      early.giveUp(RECOVERING);
    } else {
      stash.stash(early);
    }
    return Behaviors.same();
  }

  private static boolean isForwardedWriteOrRead(ReplicaCommand command) {
    return command instanceof PeerMessage.Forwarded request
        && (request.kind() == ClientRequest.Kind.WRITE
            || request.kind() == ClientRequest.Kind.READ);
  }

  private Behavior<ReplicaCommand> onRecovered(LogReply.Recovered recovered) {
    if (!stored.isKnown()) {
      stash.stash(recovered);
      return Behaviors.same();
    }
    long firstLogName = setup.staleDisks().firstLogName();
    recovered.state().renameLogIfBefore(firstLogName);
    RaftReplica raft =
        new RaftReplica(
            context.settings().raft(),
            context.self(),
            setup.configured(),
            context.settings().mayBegin(),
            recovered.state(),
            context.surroundings().newRandom(),
            setup.promises(),
            data.catchUp());
    raft.beginOnlyWith(setup.beginPermit());
    Duration spareInterval = context.surroundings().batchInterval(SPARE_INTERVAL);
    raft.spareFollowers(spareInterval.toNanos(), setup.node().latencies());
    long earlier = Math.max(recovered.state().incarnation(), firstLogName);
    long incarnation = setup.incarnations().next(context.group(), earlier);
    OldCopyGuard guard = new OldCopyGuard(setup.staleDisks(), context.group(), raft, firstLogName);
    Replica replica = new Replica(setup, actor.getSelf(), data, raft, guard, incarnation);
    replica.start(
        stored.reaches(raft.log().snapshot()), Objects.requireNonNull(setup.copyNeeded().get()));
    if (raft.lacksState() && raft.members().all().equals(List.of(context.self()))) {
      replica.stop();
      return fail(stored.lostForGood(raft.log().snapshot()));
    }
    return stash.unstashAll(new ReplicaBehavior(actor, replica, guard, setup));
  }

  private Behavior<ReplicaCommand> fail(ReplicaCommand.Failed failure) {
    giveUp();
    return ReplicaBehavior.stopped(actor, setup.neighbors().supervisor(), failure);
  }

  private void giveUp() {
    stash.forEach(early -> early.giveUp("the replica stopped before it had read its log"));
    stash.clear();
    data.release();
  }
}
