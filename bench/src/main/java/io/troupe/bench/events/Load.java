package io.troupe.bench.events;

import java.util.Optional;

/** The work of a contestant in one turn of {@link EventsBenchmark}. */
public enum Load {
  /** The same as {@link #EVENTS}, in a JVM that has just started. */
  FIRST_EVENTS(""),
  /** Each entity stores one event after the other. */
  EVENTS(""),
  /** One event at a time, sent to one entity after the other from the node that runs it. */
  PERSIST(""),
  PERSIST_UNDER_LEASE("under the lease"),
  /** Each request starts a new entity, which stores one event. */
  CREATE(""),
  /** Each entity answers one question after the other, and stores nothing. */
  ANSWERS(""),
  ANSWERS_UNDER_LEASE("under the lease"),
  /** The same, with each question asked at the node that runs the entity. */
  LOCAL_ANSWERS(""),

  LOCAL_ANSWERS_UNDER_LEASE("under the lease"),

  /** The callers of {@link #EVENTS} go round ten entities each. */
  MANY_ENTITIES("with ten times the entities"),
  /** {@link #EVENTS} on a store with at least a thousand events for each entity. */
  MANY_EVENTS("with ten times the events"),
  /** {@link #EVENTS} on a new cluster in the same JVM, which has a tenth of those events. */
  FEW_EVENTS(""),
  /** {@link #EVENTS} with entities that take no snapshots. */
  WITHOUT_SNAPSHOTS("without snapshots"),
  /** {@link #EVENTS} on a store with gigabytes of {@link History}. */
  AFTER_HISTORY("on a large store"),
  /** Creates five entities for each usual one, stops them, and measures the heap. */
  SLEEPERS(""),
  /** The same with ten times as many on top. */
  MORE_SLEEPERS("with more sleeping entities"),
  /** 1,024 writes of 128 bytes under way, to 100 groups. */
  GROUPS(""),
  /** 512 such writes under way, to one group. */
  GROUP(""),
  /** One such write at a time, to one group. */
  SINGLE_WRITE("");

  private final String remark;

  Load(String remark) {
    this.remark = remark;
  }

  /** Returns the words that tell this load from the other in its phase, if any are needed. */
  String remark() {
    return remark;
  }

  boolean measuresHeap() {
    return this == SLEEPERS || this == MORE_SLEEPERS;
  }

  /** Returns the load that has the JVM compile this one's code, if that matters. */
  Optional<Load> warmUp() {
    return switch (this) {
      case FIRST_EVENTS, SLEEPERS, MORE_SLEEPERS -> Optional.empty();
      case MANY_ENTITIES, MANY_EVENTS, FEW_EVENTS, WITHOUT_SNAPSHOTS, AFTER_HISTORY ->
          Optional.of(EVENTS);
      case LOCAL_ANSWERS -> Optional.of(ANSWERS);
      case LOCAL_ANSWERS_UNDER_LEASE -> Optional.of(ANSWERS_UNDER_LEASE);
      default -> Optional.of(this);
    };
  }
}
