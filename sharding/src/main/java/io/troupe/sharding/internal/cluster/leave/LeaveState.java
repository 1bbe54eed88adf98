package io.troupe.sharding.internal.cluster.leave;

import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;

/** The states of a {@link Departure}, and the steps between them. */
enum LeaveState {
  /** The shutdown has not begun. */
  RUNNING,
  /** The node surveys the others, and stops if that is safe. No other node counts on it. */
  CHECKING,
  /** Groups need the node. Others may count on it, so it checks again before it stops safely. */
  WAITING,
  /** The shutdown goes on, because that is safe, waiting cannot help, or the time is over. */
  RELEASED;

  /**
   * Returns {@code next}.
   *
   * @throws IllegalStateException if it cannot follow this state
   */
  LeaveState to(LeaveState next) {
    boolean mayFollow =
        switch (next) {
          case RUNNING -> false;
          case CHECKING -> this == RUNNING || this == WAITING;
          case WAITING -> this == CHECKING || this == WAITING;
          case RELEASED -> true;
        };
    if (!mayFollow) {
      throw new IllegalStateException("a shutdown cannot go from " + this + " to " + next);
    }
    return next;
  }

  /** Returns what the node tells the others, once its shutdown has begun. */
  Phase phase() {
    return this == WAITING ? Phase.LEAVING : Phase.STOPPING;
  }
}
