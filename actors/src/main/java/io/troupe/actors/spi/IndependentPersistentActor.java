package io.troupe.actors.spi;

import io.troupe.actors.internal.pekko.OwnPermitsActor;

/**
 * A persistent actor of Troupe, which recovers without waiting for one of Pekko's recovery permits.
 * The application's actors may hold all of those while they wait for a shard, whose log has to
 * recover first. Applications do not need this class.
 */
public abstract class IndependentPersistentActor extends OwnPermitsActor {
  /**
   * Makes the actor.
   *
   * @param takesTurns whether it waits for a permit of Troupe's own, of which there are as many as
   *     of Pekko's. If not, it recovers at once; an actor whose journal needs groups must do so
   */
  protected IndependentPersistentActor(boolean takesTurns) {
    super(takesTurns);
  }
}
