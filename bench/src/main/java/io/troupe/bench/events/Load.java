package io.troupe.bench.events;

import java.util.Locale;
import java.util.Optional;

/**
 * The work of a contestant in one turn.
 *
 * @param perSecond the rate of an open loop, or 0 for a closed loop
 * @param call of the kind {@link Kind#CALL}
 */
record Load(Kind kind, int perSecond, Optional<Call> call) {

  Load(Kind kind, int perSecond) {
    this(kind, perSecond, Optional.empty());
  }

  static Load of(Call call) {
    return new Load(Kind.CALL, 0, Optional.of(call));
  }

  /** The kinds of request. */
  enum Kind {
    EVENTS,
    /** Questions that an entity answers from memory. */
    ANSWERS,
    /** The same to a type that Troupe serves under the lease. Cluster Sharding has no such mode. */
    ANSWERS_UNDER_LEASE,
    /** One {@link Call} at a time in the whole cluster. */
    CALL
  }

  static Load atFullSpeed(Kind kind) {
    return new Load(kind, 0);
  }

  @Override
  public String toString() {
    return call.isPresent()
        ? call.get().toString()
        : kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
            + (perSecond == 0 ? "" : " at " + perSecond + " events/s");
  }
}
