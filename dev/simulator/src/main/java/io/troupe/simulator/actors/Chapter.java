package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import java.util.List;

/** The part of the {@link Ledger}s in one process that belongs to one workload. */
interface Chapter {
  /** The ways in which a ledger may disturb a command. */
  enum Whim {
    NONE,
    STASH,
    PASSIVATE,
    THROW
  }

  /**
   * The effect of a command.
   *
   * @param line to store; empty for none
   * @param repliesLate whether {@code thenRun} sends the reply, too late to be stored
   */
  record Decision(String line, String reply, boolean repliesLate) {}

  /** Returns the word that marks the chapter's rows. */
  String name();

  /** Adds outcomes of calls, or views. */
  default <E> DurableEffects<Object, E, String> declare(DurableEffects<Object, E, String> effects) {
    return effects;
  }

  boolean takes(Object command);

  /** A ledger with these lines of the chapter is about to handle a command. */
  Whim begins(String id, List<String> lines, Object command);

  Decision decide(String id, List<String> lines, Object command);

  /** Makes the sends, timers and calls of the last line. */
  default void follow(String id, List<String> lines, Outbox<Object> out) {}

  /** A ledger has learnt that the last line is stored. */
  default void stored(String id, List<String> lines) {}
}
