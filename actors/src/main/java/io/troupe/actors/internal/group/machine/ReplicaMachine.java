package io.troupe.actors.internal.group.machine;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Passes a replica's work to its {@link MachineActor}, and knows whether that keeps up. Belongs to
 * the replica actor, which gets each {@link MachineReply}.
 */
public final class ReplicaMachine {
  /** The answer to callers of a group that was destroyed. */
  public static final String DESTROYED = "the group was destroyed";

  /** A group that writes less in a frame is hardly slowed down by those that write much. */
  private static final int BYTES_FOR_WHOLE_PAUSE = 16 << 10;

  private final GroupContext context;
  private final ActorRef<MachineCommand> actor;
  private final MachineBacklog backlog;
  private final boolean isOnDisk;
  private boolean isDestroyed;
  private int restores;

  private ReplicaMachine(
      GroupContext context,
      ActorRef<MachineCommand> actor,
      MachineBacklog backlog,
      boolean isOnDisk) {
    this.isOnDisk = isOnDisk;
    this.context = context;
    this.actor = actor;
    this.backlog = backlog;
  }

  /** Starts the actor as a child of {@code replica}, which must pass its snapshot commands on. */
  public static ReplicaMachine start(
      ActorContext<ReplicaCommand> replica, GroupContext context, ReplicatedGroup<?, ?, ?> group) {
    ActorRef<ReplicaCommand> self = replica.getSelf();
    MachineBacklog backlog = new MachineBacklog();
    ActorRef<MachineCommand> actor =
        replica.spawn(
            MachineActor.create(
                group,
                context.settings().skippedIndexes(),
                self,
                self.narrow(),
                context.surroundings()::nanoTime,
                backlog::done),
            "machine",
            group.isOnDisk() ? TroupeDispatcher.DISK_MACHINES : TroupeDispatcher.SELECTOR);
    replica.watchWith(
        actor, ReplicaCommand.Failed.stopped("the actor that runs the state machine"));
    return new ReplicaMachine(context, actor, backlog, group.isOnDisk());
  }

  /** Has committed frames applied; {@code waiting} holds the clients of some of them. */
  public void apply(List<Frame> frames, List<MachineCommand.Waiting> waiting) {
    backlog.given(context.now(), frames.size());
    actor.tell(new MachineCommand.Apply(frames, waiting));
  }

  /** Has queries answered, after all that was given before. */
  public void query(List<MachineCommand.Question> questions) {
    backlog.given(context.now(), 0);
    actor.tell(new MachineCommand.Query(questions));
  }

  /** Returns how many frames wait to be applied. */
  public long framesToApply() {
    return backlog.frames();
  }

  /** Returns whether all work is done. */
  public boolean isIdle() {
    return backlog.isEmpty();
  }

  /** Returns whether more work would be done soon. */
  public boolean keepsUp() {
    return context.isShortWait(backlog.ageNanos(context.now()));
  }

  /**
   * Returns how long a leader is to wait after a frame of this size, because the disk is behind.
   */
  public long pauseNanosAfter(int frameBytes) {
    long pause = Math.min(backlog.writePauseNanos(), context.requestTimeoutNanos() / 5);
    return Math.max(0, pause) / BYTES_FOR_WHOLE_PAUSE * Math.min(frameBytes, BYTES_FOR_WHOLE_PAUSE);
  }

  /** Returns whether a state on disk has not done a piece of work within the disk stall timeout. */
  private boolean hangs() {
    return isOnDisk
        && backlog.ageNanos(context.now()) >= context.settings().raft().diskStallTimeoutNanos();
  }

  public void takeSnapshot(LogPosition position) {
    actor.tell(new MachineCommand.TakeSnapshot(position));
  }

  public void restore(LogPosition position) {
    restores++;
    actor.tell(new MachineCommand.Restore(position));
  }

  /** Takes a {@link MachineReply.Restored}. */
  public void onRestored() {
    restores--;
  }

  /** Returns whether the state is being read from a snapshot, which may take minutes. */
  public boolean isRestoring() {
    return restores > 0;
  }

  /** Returns whether the machine has its state, and {@link #keepsUp}. */
  public boolean answersSoon() {
    return !isRestoring() && keepsUp();
  }

  /** Returns whether another replica should lead, as this state on disk is not usable for now. */
  public boolean isUnfitToLead() {
    return (isOnDisk && isRestoring()) || hangs();
  }

  /** Has files deleted, once the machine has done all that it was given before. */
  public void prune(SnapshotCommand.Prune what) {
    actor.tell(new MachineCommand.Compacted(what));
  }

  /** Has the state deleted, once. */
  public void destroy() {
    if (!isDestroyed) {
      isDestroyed = true;
      actor.tell(new MachineCommand.Destroy());
    }
  }

  /** Returns whether the group has ended for ever. */
  public boolean isDestroyed() {
    return isDestroyed;
  }
}
