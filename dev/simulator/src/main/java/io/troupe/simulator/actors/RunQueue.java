package io.troupe.simulator.actors;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The work that actors have to do now, in the order in which it came up. One thread does all of it.
 * While another thread takes part, a run could not be repeated: that is allowed only in {@link
 * #runUntilComplete}, when a system starts or ends.
 */
final class RunQueue {
  /** Actors that do more at one moment never come to rest. */
  private static final int AT_ONE_MOMENT_MAX = 5_000_000;

  private static final long WAIT_MILLIS = 1;

  private final LinkedBlockingQueue<Runnable> ready = new LinkedBlockingQueue<>();
  private final Thread thread = Thread.currentThread();
  private final AtomicReference<@Nullable Throwable> intruder = new AtomicReference<>();
  private volatile boolean isAlone = true;

  boolean isAlone() {
    return isAlone;
  }

  void add(Runnable turn) {
    if (isAlone && Thread.currentThread() != thread) {
      intruder.compareAndSet(
          null, new IllegalStateException("another thread takes part: " + Thread.currentThread()));
    }
    ready.add(turn);
  }

  /**
   * Runs until nothing is left to do.
   *
   * @throws IllegalStateException if another thread took part
   */
  void runAll() {
    int count = 0;
    @Nullable Throwable other = intruder.get();
    if (other != null) {
      throw new IllegalStateException(other);
    }
    for (Runnable turn = ready.poll(); turn != null; turn = ready.poll()) {
      turn.run();
      if (++count > AT_ONE_MOMENT_MAX) {
        throw new IllegalStateException("the actors do not come to rest");
      }
    }
  }

  /** Runs what comes, also from other threads, until what {@code begin} begins is complete. */
  <T> T runUntilComplete(Supplier<CompletableFuture<T>> begin) {
    isAlone = false;
    try {
      CompletableFuture<T> result = begin.get();
      while (!result.isDone()) {
        Runnable turn = ready.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        if (turn != null) {
          turn.run();
        }
      }
      return result.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } finally {
      isAlone = true;
    }
  }
}
