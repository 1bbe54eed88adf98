package io.troupe.simulator.actors;

/** Something that must happen sometimes in a suite of simulations with projections (L4). */
public enum ProjectionCase {
  TOTALS_MATCHED,
  EVENT_HANDLED_AGAIN,
  HANDLED_AT_MOST_ONCE,
  RANGES_CHANGED,
  SOURCE_ERASED,
  TOTALS_MATCHED_AFTER_RESTORE
}
