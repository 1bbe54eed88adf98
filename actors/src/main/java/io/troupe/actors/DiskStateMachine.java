package io.troupe.actors;

import java.io.InputStream;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A state machine that keeps its state on disk, so that the state may be larger than memory. After
 * a restart, only the commands that the stored state lacks are applied again. No snapshot files are
 * written: a replica that is too far behind is sent the state itself.
 *
 * <p>The machine need not sync its writes, because the group's log can replay them. It reports by
 * {@link #durableIndex} how much of its state would survive a crash, and the log is kept from that
 * index on.
 *
 * <p>The rules of {@link StateMachine} apply, except that a call may block on the disk. If the disk
 * fails, throw {@code JournalException.Unavailable}, from a call or from the supplier of machines:
 * the replica stops, and restarts with a new machine after a delay. {@code
 * JournalException.Damaged} stops the replica without a restart.
 *
 * <p>If a replica's state is older than the first entry of its log, as an empty state is, the
 * replica receives the leader's state. Until then it votes, but neither leads nor answers from its
 * own state.
 */
public interface DiskStateMachine<C, Q, R> extends StateMachine<C, Q, R> {
  /**
   * Returns the index that was last given to {@link #commit}, before or after a restart, or that
   * came with the last restored snapshot; 0 for a new state.
   */
  long appliedIndex();

  /**
   * Stores the effects of all commands since the last call atomically, together with {@code index}:
   * after a crash the state has all of them or none. Called after each batch of commands.
   *
   * @param index the index of the last command that was applied
   */
  void commit(long index);

  /**
   * Returns how long a leader should wait between two batches of commands, because the disk is
   * behind. Queries are answered meanwhile, which they are not while a call blocks. Called after
   * each {@link #commit}. A small batch is followed by a part of the pause, and no pause is longer
   * than a fifth of {@code troupe.client.request-timeout}.
   */
  default Duration writePause() {
    return Duration.ZERO;
  }

  /** Returns an index up to which the state would survive a crash now. */
  long durableIndex();

  /**
   * Returns a view of the current state, to be sent to another replica. Later commands must not
   * change the view. It is read while it is sent, which may take long, and is closed afterwards.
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
   * Gives the machine a callback for failures that happen between calls. Calling it, from any
   * thread, stops the replica as if a call had thrown that exception. Called once, before the first
   * command.
   */
  default void watch(Consumer<RuntimeException> onFailure) {}
}
