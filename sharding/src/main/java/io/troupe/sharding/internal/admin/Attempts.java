package io.troupe.sharding.internal.admin;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.base.Steps;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Makes the steps of a procedure, and turns their failures into results. A step that fails with
 * {@link MembersChangeException.Refused} has changed nothing; after any other failure, the result
 * is unknown.
 */
record Attempts(Steps steps) {
  /** No attempt begins later than this after the first. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  static final Duration PAUSE = Duration.ofMillis(500);

  static <T> CompletionStage<AdminResult<T>> once(Supplier<CompletionStage<T>> step) {
    return CompletableFuture.completedStage(step)
        .thenCompose(Supplier::get)
        .handle((value, failure) -> failure == null ? new AdminResult.Done<>(value) : of(failure));
  }

  private static <T> AdminResult<T> of(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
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
    return repeat(step, () -> false);
  }

  /** Does the same, but ends as soon as further attempts are in vain. */
  <T> CompletionStage<AdminResult<T>> repeat(
      Supplier<CompletionStage<T>> step, BooleanSupplier isInVain) {
    long deadlineNanos = steps.nowNanos() + TIME_LIMIT.toNanos();
    return attempt(
        step, () -> isInVain.getAsBoolean() || steps.nowNanos() - deadlineNanos >= 0, false);
  }

  private <T> CompletionStage<AdminResult<T>> attempt(
      Supplier<CompletionStage<T>> step, BooleanSupplier isOver, boolean wasUnknown) {
    return once(step)
        .thenCompose(latest -> {
          boolean isUnknown = wasUnknown || latest instanceof AdminResult.Unknown;
          if (latest instanceof AdminResult.Done || isOver.getAsBoolean()) {
            return CompletableFuture.completedStage(
                isUnknown ? StepResults.afterChange(latest) : latest);
          }
          return steps.pause(PAUSE).thenCompose(paused -> attempt(step, isOver, isUnknown));
        });
  }
}
