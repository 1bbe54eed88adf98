package io.troupe.bench.events;

import java.util.Locale;

/**
 * The work of a contestant in one turn.
 *
 * @param perSecond the rate of an open loop, or 0 for a closed loop with a caller for each entity
 */
record Load(Kind kind, int perSecond) {
  /** The kinds of request. */
  enum Kind {
    EVENTS,
    /** Events of entities that take no snapshots. */
    WITHOUT_SNAPSHOTS,
    /** Questions that an entity answers from memory. */
    ANSWERS,
    ANSWERS_UNDER_LEASE,
    /** Such questions, asked at the node that runs the entity. */
    LOCAL_ANSWERS,
    LOCAL_ANSWERS_UNDER_LEASE;

    boolean isUnderLease() {
      return this == ANSWERS_UNDER_LEASE || this == LOCAL_ANSWERS_UNDER_LEASE;
    }
  }

  static Load atFullSpeed(Kind kind) {
    return new Load(kind, 0);
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
        + (perSecond == 0 ? "" : " at " + perSecond + " a second");
  }
}
