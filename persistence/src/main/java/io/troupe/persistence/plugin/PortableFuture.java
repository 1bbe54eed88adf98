package io.troupe.persistence.plugin;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import scala.Function1;
import scala.Option;
import scala.concurrent.CanAwait;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;
import scala.util.Try;

/**
 * The result of a plugin. Pekko 1 expects a Scala {@code Future} of a plugin, and Pekko 2 a {@code
 * CompletionStage}; this is both. Applications do not need it.
 */
public final class PortableFuture<T> extends CompletableFuture<T> implements Future<T> {
  private final Future<T> future;

  PortableFuture(Future<T> future) {
    this.future = future;
    future.onComplete(
        result ->
            result.isSuccess()
                ? complete(result.get())
                : completeExceptionally(result.failed().get()),
        ExecutionContext.parasitic$.MODULE$);
  }

  @Override
  public <U> void onComplete(Function1<Try<T>, U> callback, ExecutionContext executor) {
    future.onComplete(callback, executor);
  }

  @Override
  public boolean isCompleted() {
    return future.isCompleted();
  }

  @Override
  public Option<Try<T>> value() {
    return future.value();
  }

  @Override
  public <S> Future<S> transform(Function1<Try<T>, Try<S>> function, ExecutionContext executor) {
    return future.transform(function, executor);
  }

  @Override
  public <S> Future<S> transformWith(
      Function1<Try<T>, Future<S>> function, ExecutionContext executor) {
    return future.transformWith(function, executor);
  }

  @Override
  public PortableFuture<T> ready(Duration limit, CanAwait permit)
      throws InterruptedException, TimeoutException {
    future.ready(limit, permit);
    return this;
  }

  @Override
  public T result(Duration limit, CanAwait permit) throws InterruptedException, TimeoutException {
    return future.result(limit, permit);
  }
}
