package io.troupe.simulator.actors;

/** A part of the application in a {@link StoreSimulation}, which checks what the store tells it. */
interface StoreClient {
  String name();

  /** Begins the next operation, unless one is under way. */
  void step();

  /** Has its actor, if it has one, stop and recover on some node. */
  void relocate();

  /** Returns how many operations have succeeded. */
  long successes();
}
