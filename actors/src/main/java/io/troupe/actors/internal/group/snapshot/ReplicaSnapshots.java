package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/**
 * Passes a replica's work to its {@link SnapshotActor}, which is started with the first. A group
 * that writes little never has any. Belongs to the replica actor, which gets each {@link
 * SnapshotReply}.
 */
public final class ReplicaSnapshots {
  private final ActorContext<ReplicaCommand> replica;
  private final SnapshotActor.Setup setup;
  private @Nullable ActorRef<SnapshotCommand> actor;
  private SnapshotCommand.@Nullable OnDisk onDisk;

  private ReplicaSnapshots(ActorContext<ReplicaCommand> replica, SnapshotActor.Setup setup) {
    this.replica = replica;
    this.setup = setup;
  }

  /**
   * Has the directory prepared by a child of {@code replica}.
   *
   * @param budget for all snapshots that this node sends
   * @param takesStreams whether followers take a state before its length is known
   * @param onCompacted is told up to which index the log is not read any more; may block
   */
  public static ReplicaSnapshots open(
      ActorContext<ReplicaCommand> replica,
      GroupContext context,
      Path directory,
      ByteBudget budget,
      BooleanSupplier takesStreams,
      LongConsumer onCompacted) {
    SnapshotActor.Setup setup =
        new SnapshotActor.Setup(
            context.group(),
            directory,
            takesStreams,
            context.settings().raft().maxInflightBytes(),
            context::now,
            context.settings().raft().diskStallTimeoutNanos() / 2,
            budget,
            onCompacted,
            new AtomicLong(),
            replica.getSelf());
    replica.spawn(SnapshotActor.prepare(setup), "directory", TroupeDispatcher.IO);
    return new ReplicaSnapshots(replica, setup);
  }

  /** Returns an index before which there is no snapshot file. */
  public long prunedBefore() {
    return setup.prunedBefore().get();
  }

  public void tell(SnapshotCommand command) {
    if (actor == null && command instanceof SnapshotCommand.OnDisk noWork) {
      onDisk = noWork;
    } else {
      started().tell(command);
    }
  }

  private ActorRef<SnapshotCommand> started() {
    if (actor == null) {
      actor = replica.spawn(SnapshotActor.create(setup), "snapshots", TroupeDispatcher.IO);
      replica.watchWith(actor, ReplicaCommand.Failed.stopped("the actor that handles snapshots"));
      if (onDisk != null) {
        actor.tell(onDisk);
      }
    }
    return actor;
  }
}
