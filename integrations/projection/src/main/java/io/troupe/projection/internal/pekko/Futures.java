package io.troupe.projection.internal.pekko;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;

/** Converts futures without a thread of the JDK's common pool, and without wrapping failures. */
final class Futures {
  private Futures() {}

  static <T> Future<T> toScala(CompletionStage<T> stage) {
    Promise<T> promise = Promise.apply();
    stage.whenComplete((value, failure) -> {
      if (failure == null) {
        promise.success(value);
      } else {
        promise.failure(causeOf(failure));
      }
    });
    return promise.future();
  }

  static <T> CompletionStage<T> toJava(Future<T> future) {
    CompletableFuture<T> stage = new CompletableFuture<>();
    future.onComplete(
        result ->
            result.isSuccess()
                ? stage.complete(result.get())
                : stage.completeExceptionally(result.failed().get()),
        ExecutionContext.parasitic$.MODULE$);
    return stage;
  }

  static Throwable causeOf(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
