package io.troupe.sharding.internal.entity.daemon;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Tells of the failure that ends a worker. */
final class CrashInterceptor<T> extends BehaviorInterceptor<T, T> {
  private final Consumer<Throwable> onCrash;

  @SuppressWarnings("unchecked") // to see all messages, also those that behaviors send themselves
  private CrashInterceptor(Consumer<Throwable> onCrash) {
    super((Class<T>) Object.class);
    this.onCrash = onCrash;
  }

  /**
   * @param worker may throw, too
   */
  static <T> Behavior<T> around(Supplier<Behavior<T>> worker, Consumer<Throwable> onCrash) {
    return Behaviors.intercept(
        () -> new CrashInterceptor<>(onCrash), Behaviors.<T>setup(context -> worker.get()));
  }

  @Override
  public Behavior<T> aroundStart(TypedActorContext<T> context, PreStartTarget<T> target) {
    return watched(() -> target.start(context));
  }

  @Override
  public Behavior<T> aroundReceive(
      TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
    return watched(() -> target.apply(context, message));
  }

  @Override
  public Behavior<T> aroundSignal(
      TypedActorContext<T> context, Signal signal, SignalTarget<T> target) {
    return watched(() -> target.apply(context, signal));
  }

  private Behavior<T> watched(Supplier<Behavior<T>> step) {
    try {
      return step.get();
    } catch (Throwable failure) { // Scala's code throws checked exceptions, too
      onCrash.accept(failure);
      throw failure;
    }
  }
}
