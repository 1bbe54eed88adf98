package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function;

/** Calls {@code thenReply} of Pekko's Java API, which has another return type in Pekko 2. */
public final class JavaReplies {
  private JavaReplies() {}

  /** Returns an effect of events or of a durable state, with a reply that is the state. */
  public static <E> E thenReplyWithState(E effect, ActorRef<Object> replyTo) {
    Function<Object, Object> reply = state -> state;
    try {
      @SuppressWarnings("unchecked") // each effect has all of the interfaces of effects
      E replying =
          (E)
              effect
                  .getClass()
                  .getMethod("thenReply", ActorRef.class, Function.class)
                  .invoke(effect, replyTo, reply);
      return replying;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("thenReply cannot be called: " + e, e);
    }
  }
}
