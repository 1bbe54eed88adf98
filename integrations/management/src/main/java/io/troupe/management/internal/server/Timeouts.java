package io.troupe.management.internal.server;

import io.troupe.actors.spi.RealTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Limits waits by a scheduler that ends with the ActorSystem. The JDK's {@code orTimeout} would
 * start a thread that outlives the system.
 */
public final class Timeouts {
  private Timeouts() {}

  /**
   * Completes as {@code stage} does, or fails with a {@link TimeoutException} when the time is up
   * or the system has ended.
   */
  public static <T> CompletableFuture<T> within(
      ActorSystem<?> system, Duration limit, CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture().copy();
    Scheduler.TaskRunOnClose expire = () -> result.completeExceptionally(new TimeoutException());
    try {
      Cancellable timer =
          RealTime.schedulerOf(system)
              .scheduleOnce(
                  limit,
                  expire,
                  system
                      .dispatchers()
                      .lookup(DispatcherSelector.fromConfig(BoundedServer.DISPATCHER)));
      var _ = result.whenComplete((value, failure) -> timer.cancel());
    } catch (IllegalStateException systemHasEnded) {
      expire.run();
    }
    return result;
  }
}
