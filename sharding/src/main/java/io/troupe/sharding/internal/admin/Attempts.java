package io.troupe.sharding.internal.admin;

import io.troupe.actors.MembersChangeException;
import io.troupe.sharding.AdminResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Makes the steps of a procedure, and turns their failures into results. A step that fails with
 * {@link MembersChangeException.Refused} has changed nothing; after any other failure that is
 * unknown.
 */
record Attempts(LongSupplier clock, Scheduler scheduler, ExecutionContextExecutor executor) {
  /** No attempt begins later than this after the first. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  private static final Duration PAUSE = Duration.ofMillis(500);

  static <T> CompletionStage<AdminResult<T>> once(Supplier<CompletionStage<T>> step) {
    return CompletableFuture.completedStage(step)
        .thenCompose(Supplier::get)
        .handle((value, failure) -> failure == null ? new AdminResult.Done<>(value) : of(failure));
  }

  private static <T> AdminResult<T> of(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause instanceof MembersChangeException.Refused) {
      return new AdminResult.Refused<>(String.valueOf(cause.getMessage()));
    }
    return new AdminResult.Unknown<>(
        cause instanceof MembersChangeException
            ? String.valueOf(cause.getMessage())
            : cause.toString());
  }

  /** Repeats a step, which must be safe to repeat, until it is done or the time is up. */
  <T> CompletionStage<AdminResult<T>> repeat(Supplier<CompletionStage<T>> step) {
    CompletableFuture<AdminResult<T>> result = new CompletableFuture<>();
    attempt(step, clock.getAsLong() + TIME_LIMIT.toNanos(), false, result);
    return result;
  }

  private <T> void attempt(
      Supplier<CompletionStage<T>> step,
      long deadlineNanos,
      boolean wasUnknown,
      CompletableFuture<AdminResult<T>> result) {
    once(step)
        .thenAccept(
            latest -> {
              boolean isUnknown = wasUnknown || latest instanceof AdminResult.Unknown;
              AdminResult<T> soFar = isUnknown ? Results.afterChange(latest) : latest;
              if (latest instanceof AdminResult.Done
                  || clock.getAsLong() - deadlineNanos >= 0
                  || !schedule(() -> attempt(step, deadlineNanos, isUnknown, result))) {
                result.complete(soFar);
              }
            });
  }

  private boolean schedule(Runnable next) {
    try {
      scheduler.scheduleOnce(PAUSE, next, executor);
      return true;
    } catch (IllegalStateException systemHasEnded) {
      return false;
    }
  }
}
