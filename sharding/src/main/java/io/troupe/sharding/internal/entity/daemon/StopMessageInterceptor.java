package io.troupe.sharding.internal.entity.daemon;

import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Gives a worker its stop message before {@code PostStop}, if it is stopped without having got it.
 *
 * <p>A node that was paused or cut off stops its workers by force, and lives on. A projection ends
 * its stream only on its stop message, and would otherwise go on beside its successor for good.
 */
final class StopMessageInterceptor<T> extends BehaviorInterceptor<T, T> {
  private final T stopMessage;
  private final Runnable onForced;
  private boolean hasGotStopMessage;

  /** The worker's behavior; null once it has failed or stopped by itself. */
  private @Nullable Behavior<T> worker;

  @SuppressWarnings("unchecked") // to see all messages, also those that behaviors send themselves
  private StopMessageInterceptor(T stopMessage, Runnable onForced) {
    super((Class<T>) Object.class);
    this.stopMessage = stopMessage;
    this.onForced = onForced;
  }

  /**
   * @param onForced runs if the worker is stopped before it has stopped by itself
   */
  static <T> Behavior<T> around(Behavior<T> worker, T stopMessage, Runnable onForced) {
    return Behaviors.intercept(() -> new StopMessageInterceptor<>(stopMessage, onForced), worker);
  }

  @Override
  public Behavior<T> aroundStart(TypedActorContext<T> context, PreStartTarget<T> target) {
    return follow(() -> target.start(context));
  }

  @Override
  public Behavior<T> aroundReceive(
      TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
    hasGotStopMessage |= stopMessage.equals(message);
    return follow(() -> target.apply(context, message));
  }

  @Override
  public Behavior<T> aroundSignal(
      TypedActorContext<T> context, Signal signal, SignalTarget<T> target) {
    if (signal instanceof PostStop && worker != null) {
      onForced.run();
    }
    if (signal instanceof PostStop && worker != null && !hasGotStopMessage) {
      Behavior<T> next = Behavior.interpretMessage(worker, context, stopMessage);
      if (!Behavior.isAlive(next)) {
        Behavior.interpretSignal(next, context, signal); // the callback of Behaviors.stopped
      }
    }
    return follow(() -> target.apply(context, signal));
  }

  private Behavior<T> follow(Supplier<Behavior<T>> step) {
    Behavior<T> before = worker;
    worker = null; // stays so if the step throws
    Behavior<T> next = step.get();
    if (next.equals(Behaviors.same()) || Behavior.isUnhandled(next)) {
      worker = before;
    } else {
      worker = Behavior.isAlive(next) ? next : null;
    }
    return next;
  }
}
