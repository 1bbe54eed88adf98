package io.troupe.sharding.internal.entity.daemon;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;

/** Holds a singleton's behavior back until it may begin, and keeps its early messages. */
public final class DeferredStart {
  private record Begin() implements NoSerializationVerificationNeeded {}

  private DeferredStart() {}

  /**
   * Returns a behavior that becomes {@code own} when a future has completed.
   *
   * @param stop the message that ends the wait
   * @param maxEarlyMessages further messages are unhandled
   */
  @SuppressWarnings("unchecked") // after the wait, only the singleton's own messages come
  public static <M> Behavior<M> after(
      CompletableFuture<?> allowed, Behavior<M> own, Optional<M> stop, int maxEarlyMessages) {
    return Behaviors.<Object>setup(
            context -> {
              if (allowed.isDone()) {
                return (Behavior<Object>) own;
              }
              context.pipeToSelf(allowed, (result, never) -> new Begin());
              return Behaviors.withStash(
                  maxEarlyMessages, early -> waiting(early, (Behavior<Object>) own, stop));
            })
        .narrow();
  }

  private static Behavior<Object> waiting(
      StashBuffer<Object> early, Behavior<Object> own, Optional<?> stop) {
    return Behaviors.receive((_, message) -> {
      if (message instanceof Begin) {
        return early.unstashAll(own);
      } else if (stop.filter(message::equals).isPresent()) {
        return Behaviors.stopped();
      } else if (early.isFull()) {
        return Behaviors.unhandled();
      }
      early.stash(message);
      return Behaviors.same();
    });
  }
}
