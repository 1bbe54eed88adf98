package io.troupe.actors.internal.group.snapshot;

import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Starts a replica's {@link SnapshotActor} when there is work for it. A group that writes little
 * never has any. Belongs to the replica actor.
 */
public final class LazySnapshotActor {
  private final Supplier<ActorRef<SnapshotCommand>> spawn;
  private @Nullable ActorRef<SnapshotCommand> actor;
  private SnapshotCommand.@Nullable OnDisk onDisk;

  public LazySnapshotActor(Supplier<ActorRef<SnapshotCommand>> spawn) {
    this.spawn = spawn;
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
      actor = spawn.get();
      if (onDisk != null) {
        actor.tell(onDisk);
      }
    }
    return actor;
  }
}
