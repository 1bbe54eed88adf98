package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.scaladsl.EventSourcedBehavior;

/**
 * Keeps the events of a behavior off the event stream. Only Pekko's Scala API can say that, and the
 * way from a behavior of the Java API to that one is internal.
 */
public final class UnpublishedEvents {
  private UnpublishedEvents() {}

  /** Returns the same event sourced behavior, which publishes no event. */
  public static <C> Behavior<C> of(Behavior<C> eventSourced) {
    return Behaviors.<Object>setup(context ->
            InnerBehavior.alone(eventSourced, context, UnpublishedEvents::withoutPublishing)
                .orElseThrow())
        .unsafeCast();
  }

  @SuppressWarnings("unchecked") // the type of the commands stays
  private static Behavior<Object> withoutPublishing(Object found) {
    return (Behavior<Object>) ((EventSourcedBehavior<?, ?, ?>) found).withEventPublishing(false);
  }
}
