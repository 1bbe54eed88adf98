package io.troupe.simulator.group;

import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;

/** Determines a run. Its {@code toString} goes into the report of a failure. */
public interface Scenario {
  /** Returns how the scenario was made. Its seed also determines what is drawn during the run. */
  Recipe recipe();

  /** Returns how long clients and faults go on, in virtual time. */
  long horizonNanos();

  /** Returns the mean time between two operations of clients. */
  long operationIntervalNanos();

  FaultPlan plan();

  default Seed seed() {
    return new Seed(recipe().seed());
  }
}
