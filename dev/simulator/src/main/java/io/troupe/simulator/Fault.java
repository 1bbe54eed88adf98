package io.troupe.simulator;

/**
 * One fault, as data. A fault with a duration ends by itself, so that any part of a plan is a plan.
 */
public sealed interface Fault permits NetworkFault, NodeFault, DiskFault, ClockFault {
  /** Lets the fault happen now, and plans its end. */
  void strike(FaultyWorld world);

  /** Returns the kind of the fault, for counting. */
  default String kind() {
    return getClass().getSimpleName();
  }
}
