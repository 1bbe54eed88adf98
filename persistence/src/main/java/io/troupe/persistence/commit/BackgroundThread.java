package io.troupe.persistence.commit;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A daemon thread that runs one task after the other. It starts with the first of them. */
public final class BackgroundThread implements AutoCloseable {
  private final ExecutorService thread;

  public BackgroundThread(String name) {
    thread =
        Executors.newSingleThreadExecutor(task -> {
          Thread created = new Thread(task, name);
          created.setDaemon(true);
          return created;
        });
  }

  /**
   * Runs the task when all earlier ones have ended.
   *
   * @throws RejectedExecutionException if this is closed
   */
  public void execute(Runnable task) {
    thread.execute(task);
  }

  /** Runs the task as {@link #execute} does, and returns when it has ended. */
  public void await(Runnable task) {
    CompletableFuture.runAsync(task, thread).join();
  }

  /** Takes no further task, and returns when all have ended, or after some time. */
  public void closeWithin(Duration time) {
    thread.shutdown();
    try {
      var _ = thread.awaitTermination(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns when all tasks have ended. */
  @Override
  public void close() {
    thread.shutdown();
    boolean interrupted = false;
    while (!thread.isTerminated()) {
      try {
        thread.awaitTermination(1, TimeUnit.MINUTES);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
