package io.troupe.simulator.paxos;

import java.util.List;

/** A role as the simulation drives it: production's, or one with a planted bug. */
public interface SimulatedRole<I, O> {
  List<O> on(I input, long nowNanos);

  /** Returns when the role must be told that time has passed. */
  default long wakeAtNanos() {
    return Long.MAX_VALUE;
  }
}
