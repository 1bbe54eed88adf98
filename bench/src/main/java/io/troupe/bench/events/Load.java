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

  /** The node of an entity, as its caller sees it. */
  enum Place {
    ANY,
    NEAR,
    FAR
  }

  /** The kinds of request. */
  enum Kind {
    EVENTS,
    /** Events of entities that take no snapshots. */
    WITHOUT_SNAPSHOTS,
    /** Events for as long as a projection replays the {@link Past}. */
    BESIDE_A_REPLAY,
    /** Questions that an entity answers from memory. */
    ANSWERS,
    ANSWERS_UNDER_LEASE,
    /** Such questions, asked at the node that runs the entity. */
    LOCAL_ANSWERS,
    LOCAL_ANSWERS_UNDER_LEASE,
    /** One request at a time in the whole cluster, asked at the entity's node or at another. */
    NEAR_WRITE,
    FAR_WRITE,
    NEAR_READ,
    FAR_READ,
    /** Few callers, each of whose writes has many large events. */
    BURST,
    /** One {@link Call} at a time in the whole cluster. */
    CALL;

    boolean isAlone() {
      return this == NEAR_WRITE || this == FAR_WRITE || this == NEAR_READ || this == FAR_READ;
    }

    boolean isWrite() {
      return this == EVENTS
          || this == BESIDE_A_REPLAY
          || this == WITHOUT_SNAPSHOTS
          || this == NEAR_WRITE
          || this == FAR_WRITE;
    }

    Place place() {
      return switch (this) {
        case EVENTS,
            BESIDE_A_REPLAY,
            WITHOUT_SNAPSHOTS,
            ANSWERS,
            ANSWERS_UNDER_LEASE,
            BURST,
            CALL ->
            Place.ANY;
        case LOCAL_ANSWERS, LOCAL_ANSWERS_UNDER_LEASE, NEAR_WRITE, NEAR_READ -> Place.NEAR;
        case FAR_WRITE, FAR_READ -> Place.FAR;
      };
    }

    boolean isUnderLease() {
      return this == ANSWERS_UNDER_LEASE || this == LOCAL_ANSWERS_UNDER_LEASE;
    }
  }

  static Load atFullSpeed(Kind kind) {
    return new Load(kind, 0);
  }

  @Override
  public String toString() {
    return call.isPresent()
        ? call.get().toString()
        : kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
            + (perSecond == 0 ? "" : " at " + perSecond + " a second");
  }
}
