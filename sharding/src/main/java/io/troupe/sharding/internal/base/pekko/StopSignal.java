package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.internal.PoisonPill;
import org.apache.pekko.actor.typed.internal.PoisonPillInterceptor;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The internal signal by which Cluster Sharding stops a typed entity that has no stop message. A
 * persistent behavior first answers all that it has begun or stashed.
 */
public final class StopSignal {
  /** The signal, to be sent as a message. */
  public static final Object MESSAGE = PoisonPill.instance();

  private StopSignal() {}

  /** Returns {@code behavior} so that it stops on the signal, unless it handles that itself. */
  public static <M> Behavior<M> obeyedBy(Behavior<M> behavior) {
    return Behaviors.intercept(PoisonPillInterceptor<M>::new, behavior);
  }
}
