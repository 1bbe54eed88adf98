package io.troupe.actors.internal.common;

import static java.util.Objects.requireNonNull;

import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Passes outcomes on to actors. */
public final class Replies {
  private Replies() {}

  /** Refuses null at once, and not when the request has taken effect. */
  public static <O, T> Consumer<O> to(ActorRef<T> replyTo, Function<? super O, ? extends T> adapt) {
    requireNonNull(replyTo, "replyTo");
    requireNonNull(adapt, "adapt");
    return outcome -> replyTo.tell(adapt.apply(outcome));
  }
}
