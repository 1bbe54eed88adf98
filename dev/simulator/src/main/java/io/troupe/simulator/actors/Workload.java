package io.troupe.simulator.actors;

import io.troupe.simulator.actors.Outages.Outage;
import io.troupe.simulator.actors.evidence.Commit;
import java.time.Duration;

/**
 * Clients or operators of one feature in a {@link StoreSimulation}, with the checks of its
 * promises. From {@link #settle} on, the methods may let time pass, and no fault strikes meanwhile.
 */
interface Workload {
  /** Starts the workload's types in a process. */
  default void start(Boot boot) {}

  /** Plans the operations that meet the short faults. */
  default void begin(Duration length) {
    load(length, 5);
  }

  /** Plans operations within a time from now, as many as in so many bursts. */
  default void load(Duration length, int bursts) {}

  /** A shard has committed a command. It is called in a replica's turn, and must not wait. */
  default void committed(Commit commit) {}

  /** An outage begins after its delay. */
  default void meet(Outage outage) {}

  /** Returns whether the checks allow that a restore takes acknowledged writes back. */
  default boolean rewinds() {
    return true;
  }

  /** The store goes back to a backup that began at this virtual time. */
  default void restored(long backupNanos) {}

  /** L2: faults have ended, so the clients must be served. One node may be down. */
  default void settle() {}

  /** Runs the workload's own trial, once, in a sound cluster. */
  default void exercise() {}

  /** Lets all operations end. */
  default void rest() {}

  /** Checks the store at rest, and writes nothing. */
  default void audit() {}
}
