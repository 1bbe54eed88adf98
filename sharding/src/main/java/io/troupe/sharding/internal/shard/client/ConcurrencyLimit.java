package io.troupe.sharding.internal.shard.client;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/** Has a few requests under way at a time; the others wait for their turn. Thread-safe. */
public final class ConcurrencyLimit {
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private final Executor executor;
  private int free;

  /**
   * @param max requests under way at a time
   * @param executor makes the requests that had to wait
   */
  public ConcurrencyLimit(int max, Executor executor) {
    this.executor = executor;
    this.free = max;
  }

  /** Makes a request when it is its turn, which ends with the request, however that ends. */
  public <T> CompletionStage<T> take(Supplier<CompletionStage<T>> request) {
    CompletableFuture<Done> turn = new CompletableFuture<>();
    CompletionStage<T> result = turn.thenCompose(begun -> request.get());
    result.whenComplete((value, failure) -> end());
    begin(() -> turn.complete(Done.getInstance()));
    return result;
  }

  private void begin(Runnable next) {
    synchronized (this) {
      if (free == 0) {
        waiting.add(next);
        return;
      }
      free--;
    }
    next.run();
  }

  private void end() {
    Runnable next;
    synchronized (this) {
      free++;
      if (waiting.isEmpty()) {
        return;
      }
      free--;
      next = waiting.remove();
    }
    executor.execute(next);
  }
}
