package io.troupe.demo.trial;

import io.troupe.testkit.multijvm.TrialFailure;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The threads of a load. The first failure in any of them fails the trial. Thread-safe. */
final class Workers {
  private final String role;
  private final Set<Thread> running = ConcurrentHashMap.newKeySet();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private volatile boolean isStopped;

  /**
   * @param role names a worker in its thread's name and in errors, such as "writer"
   */
  Workers(String role) {
    this.role = role;
  }

  /** Starts that many workers. Each gets its number, from 0. */
  void start(int count, IntConsumer work) {
    for (int i = 0; i < count; i++) {
      int number = i;
      start(() -> work.accept(number));
    }
  }

  /** Starts one more worker, unless {@code max} workers run already. */
  synchronized void startIfFewerThan(int max, Runnable work) {
    if (running.size() < max) {
      start(work);
    }
  }

  private synchronized void start(Runnable work) {
    Thread thread = new Thread(() -> run(work), role);
    thread.setDaemon(true);
    running.add(thread);
    thread.start();
  }

  private void run(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    } finally {
      running.remove(Thread.currentThread());
    }
  }

  /** Returns whether a worker shall make another request. */
  boolean goOn() {
    return !isStopped;
  }

  /** Tells the workers to make no more requests. Does not wait for them. */
  void stop() {
    isStopped = true;
  }

  /**
   * Waits until all workers have ended. No other worker starts meanwhile.
   *
   * @throws TrialFailure if a worker has failed
   */
  synchronized void awaitEnd() {
    try {
      for (Thread thread : running) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialFailure("interrupted", e);
    }
    Throwable failed = failure.get();
    if (failed != null) {
      throw new TrialFailure("a " + role + " failed: " + failed.getMessage(), failed);
    }
  }
}
