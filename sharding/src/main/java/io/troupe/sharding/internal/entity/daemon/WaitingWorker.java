package io.troupe.sharding.internal.entity.daemon;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorSignalInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;

/**
 * An entity that becomes a worker when it has its {@link Turn}, and ends the turn when it stops.
 */
final class WaitingWorker extends BehaviorSignalInterceptor<Object> {
  private static final int MAX_EARLY_MESSAGES = 1000;

  private record Granted() {}

  /**
   * @param worker makes the behavior, which calls its argument if it is stopped by force
   * @param stopTimeout the time that a worker's stream has to end after a stop by force
   */
  record Setup<T>(
      Supplier<Turn> turns,
      Function<Runnable, Behavior<T>> worker,
      Optional<T> stopMessage,
      Duration stopTimeout) {}

  private final Setup<?> setup;
  private final Turn turn;
  private boolean wasForced;

  private WaitingWorker(Setup<?> setup) {
    this.setup = setup;
    this.turn = setup.turns().get();
  }

  static <T> Behavior<T> create(Setup<T> setup) {
    return Behaviors.setup(
            context -> {
              WaitingWorker waiting = new WaitingWorker(setup);
              context.pipeToSelf(waiting.turn.granted(), (granted, never) -> new Granted());
              return Behaviors.intercept(
                  () -> waiting, Behaviors.withStash(MAX_EARLY_MESSAGES, waiting::waiting));
            })
        .narrow();
  }

  @SuppressWarnings("unchecked") // from now on, only the worker's own messages come
  private Behavior<Object> waiting(StashBuffer<Object> early) {
    return Behaviors.receive((_, message) -> {
      if (message instanceof Granted) {
        return early.unstashAll((Behavior<Object>) setup.worker().apply(() -> wasForced = true));
      } else if (setup.stopMessage().filter(message::equals).isPresent()) {
        return Behaviors.stopped();
      } else if (early.isFull()) {
        return Behaviors.unhandled();
      }
      early.stash(message);
      return Behaviors.same();
    });
  }

  @Override
  public Behavior<Object> aroundSignal(
      TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
    try {
      return target.apply(context, signal);
    } finally {
      if (signal instanceof PostStop) {
        turn.end(wasForced ? setup.stopTimeout() : Duration.ZERO);
      }
    }
  }
}
