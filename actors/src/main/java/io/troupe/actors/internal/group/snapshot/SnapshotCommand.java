package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.FrozenState;
import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Output;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** The messages to the {@link SnapshotActor}. The replica passes them on. */
public sealed interface SnapshotCommand extends ReplicaCommand {
  /** Write a snapshot of the state after {@code position}. */
  record Save(LogPosition position, SnapshotWriter writer) implements SnapshotCommand {}

  /** The state is on disk: {@code freeze} asks for it as {@link Frozen}, and does not block. */
  record OnDisk(Consumer<LogPosition> freeze) implements SnapshotCommand {}

  /**
   * A state on disk, to be sent as the snapshot at {@code position}.
   *
   * @param guessedBytes about how large it is; 0 if that is not known
   */
  record Frozen(LogPosition position, FrozenState state, long guessedBytes)
      implements SnapshotCommand {
    @Override
    public void giveUp(String why) {
      try {
        state.close();
      } catch (RuntimeException failed) {
        LoggerFactory.getLogger(Frozen.class).warn("FrozenState.close threw", failed);
      }
    }
  }

  /** Time has passed: let go of snapshots that are not sent any more. */
  record CloseIdle() implements SnapshotCommand {}

  /** Send a follower the next chunks, of up to {@code chunkBytes} each. */
  record SendChunk(Output.SendSnapshotChunk chunk, int chunkBytes) implements SnapshotCommand {}

  /** Keep a chunk that the leader sent. */
  record StoreChunk(Output.StoreSnapshotChunk chunk) implements SnapshotCommand {}

  /** Have {@code machine} read the snapshot at {@code position}. */
  record Restore(
      LogPosition position,
      StateMachine<?, ?, ?> machine,
      Runnable onRestored,
      Consumer<Throwable> onFailure)
      implements SnapshotCommand {}

  /**
   * Deletes what the journal does not refer to any more.
   *
   * @param snapshot the index of the snapshot that it refers to
   * @param start the index after which the log begins
   */
  record Prune(long snapshot, long start) implements SnapshotCommand {}
}
