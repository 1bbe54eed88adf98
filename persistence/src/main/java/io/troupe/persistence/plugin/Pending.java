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
  private final Map<String, CompletableFuture<Done>> last = new ConcurrentHashMap<>();
  private final Executor executor;

  /**
   * @param executor makes the requests, which may run users' serializers
   */
  public Pending(Executor executor) {
    this.executor = executor;
  }

  /** Makes a request when all before it have ended, however they have. */
  public <T> CompletionStage<T> after(String persistenceId, Supplier<CompletionStage<T>> request) {
    CompletableFuture<Done> ended = new CompletableFuture<>();
    CompletionStage<T> result =
        enqueue(persistenceId, ended).thenComposeAsync(done -> request.get(), executor);
    result.whenComplete((value, failure) -> end(persistenceId, ended));
    return result;
  }

  /** Has later requests wait for one that did not wait itself. */
  public <T> CompletionStage<T> beside(String persistenceId, CompletionStage<T> request) {
    after(persistenceId, () -> request);
    return request;
  }

  private CompletionStage<Done> enqueue(String persistenceId, CompletableFuture<Done> ended) {
    CompletableFuture<Done> before = last.put(persistenceId, ended);
    return before == null ? CompletableFuture.completedStage(Done.getInstance()) : before;
  }

  private void end(String persistenceId, CompletableFuture<Done> ended) {
    last.remove(persistenceId, ended);
    ended.complete(Done.getInstance());
  }
}
