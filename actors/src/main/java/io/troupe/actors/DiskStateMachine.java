package io.troupe.actors;

import java.io.InputStream;
import java.util.function.Consumer;

/**
 * A state machine that keeps its state on disk, so that it may be larger than memory. After a start
 * only the commands that its disk lacks are applied again, and there is no snapshot: another
 * replica that needs one gets the state itself.
 *
 * <p>The group's log is the state's log, too: the machine need not sync anything. It says how far
 * its state would survive a crash, and the log is kept from there on.
 *
 * <p>What {@link StateMachine} says holds here as well, except that a call may wait for the disk,
 * and may say that the disk has failed by throwing {@code JournalException.Unavailable}. The
 * replica stops then, and starts again after a pause with a new machine. The supplier of machines
 * may throw the same. {@code JournalException.Damaged} stops the replica for good.
 *
 * <p>A replica whose state is behind what its log has kept, as a new and empty one is, gets the
 * state of the leader. Until then it votes, but neither leads nor answers from its own state.
 */
public interface DiskStateMachine<C, Q, R> extends StateMachine<C, Q, R> {
  /**
   * Returns the index that was last given to {@link #commit}, in this life or an earlier one, or
   * that came with the last restored snapshot; 0 for a new state.
   */
  long appliedIndex();

  /**
   * Makes all that was applied since the last call part of the state at once, together with {@code
   * index}: after a crash the state has all of it or none. Called after each run of commands.
   *
   * @param index the last one that was applied
   */
  void commit(long index);

  /** Returns an index up to which the state would survive a crash now. */
  long durableIndex();

  /**
   * Freezes the state for another replica: the result stays as it is now, whatever is applied
   * later. It is read while it is sent, so it may be needed for long, and is closed then.
   */
  FrozenState freeze();

  @Override
  default SnapshotWriter snapshot() {
    FrozenState frozen = freeze();
    return out -> {
      try (frozen;
          InputStream state = frozen.newStream()) {
        state.transferTo(out);
      }
    };
  }

  /** Deletes the state, because the group was destroyed. Called last, and again after a restart. */
  void destroy();

  /**
   * Takes what stops this machine's replica, as if a call had thrown the exception that it is
   * given. It is for a state that fails between calls, and may be used by any thread. Called once,
   * before the first command.
   */
  default void watch(Consumer<RuntimeException> onFailure) {}
}
