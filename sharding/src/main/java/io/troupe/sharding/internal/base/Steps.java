package io.troupe.sharding.internal.base;

import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.JournalException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Runs the steps of long work on the node's own clock, without a thread that waits between them.
 * Thread-safe.
 *
 * @param clock monotonic, in nanoseconds
 * @param executor for steps that do not block
 * @param io for steps that block
 * @param isStopped whether the node has stopped; further steps fail then
 */
public record Steps(
    LongSupplier clock,
    Scheduler scheduler,
    ExecutionContextExecutor executor,
    Executor io,
    Pace pace,
    BooleanSupplier isStopped) {
  /** Returns the steps of a node, which run until its ActorSystem has ended. */
  public static Steps of(ActorSystem<?> system) {
    ReplicaHost host = ReplicaHost.get(system);
    return new Steps(
        host.surroundings()::nanoTime,
        host.scheduler(),
        system.dispatchers().lookup(ShardingDispatcher.SELECTOR),
        system.dispatchers().lookup(ShardingDispatcher.IO),
        host.pace(),
        () -> system.classicSystem().whenTerminated().isCompleted());
  }

  /** Returns the time of the monotonic clock. */
  public long nowNanos() {
    return clock.getAsLong();
  }

  /**
   * Completes on the executor when a stage has ended, in whatever way, or the time is up. Has
   * failed on return if the ActorSystem has ended.
   */
  public CompletableFuture<Void> atMost(Duration limit, CompletionStage<?> stage) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    try {
      Cancellable timer = scheduler.scheduleOnce(limit, () -> ended.complete(false), executor);
      stage.whenComplete((value, failure) -> {
        timer.cancel();
        ended.complete(true);
      });
    } catch (IllegalStateException systemHasEnded) {
      return CompletableFuture.failedFuture(systemHasEnded);
    }
    return ended.thenRunAsync(() -> {}, executor);
  }

  /** Completes after a delay, with true. Throws if the ActorSystem has ended. */
  public CompletionStage<Boolean> pause(Duration delay) {
    requireRunning();
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    scheduler.scheduleOnce(delay, () -> end.complete(true), executor);
    return end;
  }

  /** Runs code that blocks on a file or a target. */
  public <T> CompletionStage<T> blocking(Callable<T> code) {
    requireRunning();
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return code.call();
          } catch (Exception e) {
            throw new CompletionException(e);
          }
        },
        io);
  }

  private void requireRunning() {
    if (isStopped.getAsBoolean()) {
      throw new JournalException.Unavailable("this node has stopped");
    }
  }

  /** Repeats a step while it returns true, and completes with false or the step's failure. */
  public CompletionStage<Boolean> repeat(Supplier<CompletionStage<Boolean>> step) {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    repeat(step, end);
    return end;
  }

  /** All rounds complete the same future: a chain of them would grow without a bound. */
  private void repeat(Supplier<CompletionStage<Boolean>> step, CompletableFuture<Boolean> end) {
    CompletionStage<Supplier<CompletionStage<Boolean>>> next =
        CompletableFuture.completedStage(step);
    next.thenComposeAsync(Supplier::get, executor)
        .whenComplete((goesOn, failure) -> {
          if (failure != null) {
            end.completeExceptionally(failure);
          } else if (goesOn) {
            repeat(step, end);
          } else {
            end.complete(false);
          }
        });
  }
}
