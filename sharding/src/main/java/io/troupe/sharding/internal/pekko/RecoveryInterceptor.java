package io.troupe.sharding.internal.pekko;

import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.RecoveryPermitter;

/**
 * Wraps the step in which a persistent behavior begins to recover. A {@code DurableStateBehavior}
 * reads its state when it gets its recovery permit, which is one of Pekko's internal messages.
 *
 * @param <M> the behavior's messages
 */
public final class RecoveryInterceptor<M> extends BehaviorInterceptor<Object, M> {
  private final Function<Supplier<Behavior<M>>, Behavior<M>> wrapper;

  @SuppressWarnings("unchecked") // all other messages pass by
  private RecoveryInterceptor(Function<Supplier<Behavior<M>>, Behavior<M>> wrapper) {
    super((Class<Object>) (Class<?>) RecoveryPermitter.RecoveryPermitGranted$.class);
    this.wrapper = wrapper;
  }

  /**
   * Returns {@code behavior} with the interceptor.
   *
   * @param wrapper runs the step on the calling thread, and returns its result
   */
  public static <M> Behavior<M> around(
      Behavior<M> behavior, Function<Supplier<Behavior<M>>, Behavior<M>> wrapper) {
    return Behaviors.intercept(() -> new RecoveryInterceptor<>(wrapper), behavior).narrow();
  }

  @Override
  @SuppressWarnings("unchecked") // the behavior's own interceptor takes the permit
  public Behavior<M> aroundReceive(
      TypedActorContext<Object> context, Object permit, ReceiveTarget<M> target) {
    return wrapper.apply(() -> target.apply(context, (M) permit));
  }
}
