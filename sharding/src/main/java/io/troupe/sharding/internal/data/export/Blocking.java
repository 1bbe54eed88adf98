package io.troupe.sharding.internal.data.export;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The threads of an export or a copy, which are its own and so may wait. */
final class Blocking {
  private Blocking() {}

  static Thread newThread(Runnable work) {
    Thread thread = new Thread(work, "troupe-export");
    thread.setDaemon(true);
    return thread;
  }

  /** Waits for a stage that has a time limit of its own, and throws what it has failed with. */
  static <T> T await(CompletionStage<T> stage) {
    return await(stage, Duration.ofNanos(Long.MAX_VALUE), "");
  }

  /**
   * @param late the message if there is no result in time
   */
  static <T> T await(CompletionStage<T> stage, Duration limit, String late) {
    CompletableFuture<T> result = stage.toCompletableFuture();
    try {
      return result.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw interrupted();
    } catch (ExecutionException e) {
      throw unchecked(e.getCause() == null ? e : e.getCause());
    } catch (TimeoutException e) {
      throw new IllegalStateException(late, e);
    }
  }

  static RuntimeException interrupted() {
    Thread.currentThread().interrupt();
    return new CancellationException("the node is stopping");
  }

  static RuntimeException unchecked(Throwable failure) {
    return failure instanceof RuntimeException same
        ? same
        : new IllegalStateException(failure.toString(), failure);
  }
}
