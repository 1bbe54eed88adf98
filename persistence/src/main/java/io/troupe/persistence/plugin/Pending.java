package io.troupe.persistence.plugin;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.annotation.InternalApi;

/**
 * Has the requests of each persistence id follow one another, as those that wait at the same time
 * may take effect in any order. Thread-safe.
 */
@InternalApi
public final class Pending {
  private static final CompletionStage<Done> NOTHING_BEFORE =
      CompletableFuture.completedStage(Done.getInstance());

  private final Map<String, CompletableFuture<Done>> last = new ConcurrentHashMap<>();
  private final Executor executor;

  /**
   * @param executor makes the requests, which may run users' serializers
   */
  public Pending(Executor executor) {
    this.executor = executor;
  }

  /** Makes a request on the executor when all before it have ended, however they have. */
  public <T> CompletionStage<T> after(String persistenceId, Supplier<CompletionStage<T>> request) {
    return enqueue(persistenceId, request, executor);
  }

  /**
   * Does the same, but on the calling thread if nothing is before it. For requests that run no code
   * of users.
   */
  public <T> CompletionStage<T> nowOrAfter(
      String persistenceId, Supplier<CompletionStage<T>> request) {
    return enqueue(persistenceId, request, Runnable::run);
  }

  /** Has later requests wait for one that did not wait itself. */
  public <T> CompletionStage<T> beside(String persistenceId, CompletionStage<T> request) {
    nowOrAfter(persistenceId, () -> request);
    return request;
  }

  /**
   * A request that had to wait begins on the executor, or a long queue would overflow the stack.
   */
  private <T> CompletionStage<T> enqueue(
      String persistenceId, Supplier<CompletionStage<T>> request, Executor ifFirst) {
    CompletableFuture<Done> ended = new CompletableFuture<>();
    CompletableFuture<Done> before = last.put(persistenceId, ended);
    CompletionStage<T> result =
        before == null
            ? NOTHING_BEFORE.thenComposeAsync(done -> request.get(), ifFirst)
            : before.thenComposeAsync(done -> request.get(), executor);
    result.whenComplete((value, failure) -> end(persistenceId, ended));
    return result;
  }

  private void end(String persistenceId, CompletableFuture<Done> ended) {
    last.remove(persistenceId, ended);
    ended.complete(Done.getInstance());
  }
}
