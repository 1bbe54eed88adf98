package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.actors.Outcome;
import io.troupe.actors.spi.BackgroundWork;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.store.Checkpoint;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DigestReport;
import io.troupe.sharding.internal.proto.store.FreeSpace;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Does for this node's replicas what no request asks for: has them remove deleted events, fill
 * their filters and compare their {@link Digest}s, has their receipts and leases expire, and raises
 * the level of compatibility when all nodes understand it. It sends nothing for a shard that is
 * idle.
 */
final class MaintenanceActor extends AbstractBehavior<MaintenanceActor.Event> {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final Query FREE_SPACE =
      Query.newBuilder().setFreeSpace(FreeSpace.getDefaultInstance()).build();

  /** The messages to this actor. */
  sealed interface Event {}

  private record Tick() implements Event {}

  private record PurgeRound(int fromShard, boolean hasMore) implements Event {}

  private record Written(int shard, long reportedIndex) implements Event {}

  /**
   * The dependencies of this actor.
   *
   * @param links by shard
   * @param raiseLevel raises the level of compatibility if that is possible
   * @param passedMillis see {@link ReceiptExpiry.Setup}
   */
  record Setup(
      Shard.Shared shared,
      List<Shard> shards,
      List<ReplicaLink> links,
      LargeItems largeItems,
      Runnable raiseLevel,
      LeaderWork leaderWork,
      Supplier<CompletionStage<Long>> passedMillis,
      NodeRun run) {}

  private final Setup setup;

  private final long[] reportedIndex;
  private final boolean[] isWriting;
  private final List<AgedOffsets> ages;
  private final List<LeaseExpiry> leases;
  private final long ticksPerCheckpoint;
  private boolean isPurging;
  private boolean isShortOfRoom;
  private long ticks;

  private MaintenanceActor(ActorContext<Event> context, TimerScheduler<Event> timers, Setup setup) {
    super(context);
    this.setup = setup;

    this.reportedIndex = new long[setup.shards().size()];
    this.isWriting = new boolean[setup.shards().size()];
    this.ticksPerCheckpoint = setup.shared().settings().compareInterval().dividedBy(INTERVAL);
    this.ages = setup.shards().stream().map(shard -> new AgedOffsets()).toList();
    setup
        .leaderWork()
        .add(lead ->
            new ExpiryDuty(
                lead,
                setup.shards(),
                setup.run(),
                ages.get(lead.shard().number()),
                setup.passedMillis()));
    this.leases = setup.shards().stream().map(LeaseExpiry::new).toList();
    timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
  }

  static Behavior<Event> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new MaintenanceActor(context, timers, setup)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(PurgeRound.class, this::onPurge)
        .onMessage(Written.class, this::onWritten)
        .build();
  }

  private Behavior<Event> onTick() {
    ticks++;
    setup.raiseLevel().run();
    if (ticks % LargeItems.MAX_IDLE.dividedBy(INTERVAL) == 0) {
      setup.largeItems().dropUnused();
    }
    setup.links().forEach(link -> link.cuts().age(INTERVAL));
    DiskRoom room = setup.shared().shortNodes().roomHere();
    isShortOfRoom = room == DiskRoom.SHORT;
    setup.links().forEach(link -> link.setRoom(room));
    setup.shards().forEach(this::compareDigests);
    for (Shard shard : setup.shards()) {
      ages.get(shard.number())
          .observe(shard.link().receipts().newestOffset(), setup.run().clock().getAsLong());
    }
    leases.forEach(expiry -> expiry.tick(INTERVAL));
    return isPurging ? this : onPurge(new PurgeRound(0, false));
  }

  /** Each replica reports its digest at the last checkpoint; the leader makes the next one. */
  private void compareDigests(Shard shard) {
    int number = shard.number();
    if (!shard.isHere() || isWriting[number]) {
      return;
    }
    NodeId self = setup.shared().self();
    ReplicaLink.Status status = setup.links().get(number).status();
    if (status.checkpointIndex() > reportedIndex[number]) {
      DigestReport.Builder report =
          DigestReport.newBuilder()
              .setNode(self.value())
              .setIndex(status.checkpointIndex())
              .setDigest(status.checkpointDigest());
      write(shard, Command.newBuilder().setDigestReport(report), status.checkpointIndex());
    } else if (status.hasChanged()
        && (ticks + number) % ticksPerCheckpoint == 0
        && shard.nodes().size() > 1
        && shard.leader().equals(Optional.of(self))) {
      Checkpoint.Builder checkpoint =
          Checkpoint.newBuilder().addAllNodes(shard.nodes().stream().map(NodeId::value).toList());
      write(shard, Command.newBuilder().setCheckpoint(checkpoint), 0);
    }
  }

  /** A write that fails is made again at a later tick. */
  private void write(Shard shard, Command.Builder command, long reportsIndex) {
    isWriting[shard.number()] = true;
    getContext()
        .pipeToSelf(
            shard.write(command.build()),
            (reply, failure) -> new Written(shard.number(), failure == null ? reportsIndex : 0));
  }

  private Behavior<Event> onWritten(Written written) {
    int shard = written.shard();
    isWriting[shard] = false;
    reportedIndex[shard] = Math.max(reportedIndex[shard], written.reportedIndex());
    return this;
  }

  /** Has the next replica with work make one step. A replica that fails waits for the next tick. */
  private Behavior<Event> onPurge(PurgeRound round) {
    for (int number = round.fromShard(); number < setup.shards().size(); number++) {
      Shard shard = setup.shards().get(number);
      // An idle replica has published its status before the shortage.
      if (shard.isHere()
          && (isShortOfRoom || setup.links().get(number).status().hasSpaceToFree())) {
        isPurging = true;
        getContext()
            .pipeToSelf(
                shard.pace().run(BackgroundWork.PURGES, () -> shard.group().readLocal(FREE_SPACE)),
                (outcome, failure) ->
                    new PurgeRound(shard.number() + 1, round.hasMore() || hasMore(outcome)));
        return this;
      }
    }
    isPurging = round.hasMore();
    if (isPurging) {
      getContext().getSelf().tell(new PurgeRound(0, false));
    }
    return this;
  }

  private static boolean hasMore(@Nullable Outcome<Reply> outcome) {
    return outcome instanceof Outcome.Committed<Reply> step && !step.reply().getPage().getIsEnd();
  }
}
