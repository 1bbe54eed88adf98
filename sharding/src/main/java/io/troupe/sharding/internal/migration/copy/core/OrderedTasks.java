package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.sharding.internal.node.job.Blocking;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking tasks side by side, but those with a common key in the order in which one thread
 * has added them. Each takes a turn as background work. Once a task has failed, no other begins.
 */
public final class OrderedTasks implements AutoCloseable {
  private static final int THREADS = 16;
  private static final int UNPACED_THREADS = 4;
  private static final int MAX_WAITING_BYTES = Heap.ofJvm().budget(16 << 20);
  private static final int MIN_TASK_BYTES = 32 << 10;
  private static final int SMALL_TASK_BYTES = 16 << 10;

  private final ExecutorService threads;
  private final Semaphore room = new Semaphore(MAX_WAITING_BYTES);
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /** The newest task of each key, until it has ended. */
  private final Map<Object, CompletableFuture<Void>> newest = new HashMap<>();

  private final @Nullable Pace pace;

  public OrderedTasks(Pace pace) {
    this(pace, THREADS);
  }

  private OrderedTasks(@Nullable Pace pace, int threadCount) {
    this.pace = pace;
    this.threads = Executors.newFixedThreadPool(threadCount, Blocking::newThread);
  }

  /**
   * Returns tasks that take no turns, for work that callers make and that must keep up with them.
   */
  public static OrderedTasks unpaced() {
    return new OrderedTasks(null, UNPACED_THREADS);
  }

  /** Adds a small task that may run beside any other. */
  public void add(Runnable task) {
    add(List.of(), 0, task);
  }

  /**
   * Adds a task, and waits if too many do. Throws what an earlier one has thrown.
   *
   * @param bytes that the task keeps in memory
   */
  @SuppressWarnings("FutureReturnValueIgnored") // run() throws nothing
  public void add(Collection<?> keys, long bytes, Runnable task) {
    int weight = (int) Math.min(MAX_WAITING_BYTES, Math.max(MIN_TASK_BYTES, bytes));
    acquire(weight);
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<?>[] earlier;
    synchronized (newest) {
      earlier =
          keys.stream()
              .distinct()
              .map(key -> newest.put(key, ended))
              .filter(Objects::nonNull)
              .toArray(CompletableFuture<?>[]::new);
    }
    CompletableFuture.allOf(earlier)
        .thenRunAsync(
            () -> {
              run(task, /* isSmall= */ bytes < SMALL_TASK_BYTES);
              synchronized (newest) {
                keys.forEach(key -> newest.remove(key, ended));
              }
              ended.complete(null);
              room.release(weight);
            },
            threads);
  }

  private void run(Runnable task, boolean isSmall) {
    try {
      if (failure.get() == null) {
        Runnable endTurn =
            pace == null
                ? () -> {}
                : Blocking.await(
                    isSmall
                        ? pace.smallTurn(BackgroundWork.COPIES)
                        : pace.turn(BackgroundWork.COPIES));
        try {
          if (failure.get() == null) {
            task.run();
          }
        } finally {
          endTurn.run();
        }
      }
    } catch (Throwable e) {
      failure.compareAndSet(null, e);
    }
  }

  /** Waits for all tasks, and throws what one has thrown. */
  public void awaitAll() {
    acquire(MAX_WAITING_BYTES);
    room.release(MAX_WAITING_BYTES);
  }

  private void acquire(int weight) {
    try {
      room.acquire(weight);
    } catch (InterruptedException e) {
      throw Blocking.interrupted();
    }
    Throwable failed = failure.get();
    if (failed != null) {
      room.release(weight);
      throw Blocking.unchecked(failed);
    }
  }

  /** Waits for the tasks that run, so that a repeated copy does not meet their writes. */
  @Override
  public void close() {
    failure.compareAndSet(null, new CancellationException());
    try {
      room.acquire(MAX_WAITING_BYTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      threads.shutdownNow();
    }
  }
}
