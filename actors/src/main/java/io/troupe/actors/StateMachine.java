package io.troupe.actors;

import java.io.IOException;
import java.io.InputStream;

/**
 * The state that a group replicates, and the code that changes it. Every replica has an instance of
 * its own and applies the same commands in the same order, so {@link #apply} must be deterministic:
 * its result and the new state depend on the state and the command only, never on a clock, a random
 * source, the node, or iteration order of hash tables.
 *
 * <p>Threading: calls never overlap and each sees the effects of the one before, but they may come
 * from different threads. Do not block.
 *
 * <p>Errors: if a method other than {@link #query} throws, the group stops on this node, with one
 * error that names the index; as all replicas apply the same commands, it usually stops on all.
 * Nothing is lost: it continues where it stopped once the code is fixed and the nodes are
 * restarted. Waiting callers get the outcome {@code Unknown}. If a query throws, only its caller is
 * affected, and gets {@code Unknown}. Report an expected failure of a command as a value of {@code
 * R}.
 *
 * @param <C> commands, which may change the state
 * @param <Q> queries, which must not
 * @param <R> replies to both
 */
public interface StateMachine<C, Q, R> {
  /**
   * Applies one committed command.
   *
   * @param index the command's index in the replicated log; grows, with gaps
   */
  R apply(C command, long index);

  /** Answers from the state as it is, without changing it. */
  R query(Q query);

  /**
   * Takes a snapshot. The returned writer must write the state as it is at this call, whatever is
   * applied later. To keep this call fast, copy only references to immutable parts.
   */
  SnapshotWriter snapshot();

  /**
   * Replaces the whole state by a snapshot. The stream's checksum has been verified, and it ends
   * where the snapshot does.
   */
  void restore(InputStream snapshot) throws IOException;
}
