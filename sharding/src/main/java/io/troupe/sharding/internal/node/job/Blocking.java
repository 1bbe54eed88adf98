package io.troupe.sharding.internal.node.job;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes the threads that belong to one job, and lets them wait for stages. */
public final class Blocking {
  private Blocking() {}

  /** Returns a thread that is not started, and does not keep the JVM alive. */
  public static Thread newThread(Runnable work) {
    Thread thread = new Thread(work, "troupe-job");
    thread.setDaemon(true);
    return thread;
  }

  /** Waits for a stage that has a time limit of its own, and throws what it has failed with. */
  public static <T> T await(CompletionStage<T> stage) {
    return await(stage, Duration.ofNanos(Long.MAX_VALUE), "");
  }

  /**
   * Waits for a stage for a limited time, and throws what it has failed with.
   *
   * @param late the message if there is no result in time
   */
  public static <T> T await(CompletionStage<T> stage, Duration limit, String late) {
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

  /** Keeps the interrupt of this thread, and returns the exception that ends its job. */
  public static RuntimeException interrupted() {
    Thread.currentThread().interrupt();
    return new CancellationException("the node is stopping");
  }

  /** Returns a failure of another thread in a form that this thread can throw. */
  public static RuntimeException unchecked(Throwable failure) {
    return failure instanceof RuntimeException same
        ? same
        : new IllegalStateException(failure.toString(), failure);
  }
}
