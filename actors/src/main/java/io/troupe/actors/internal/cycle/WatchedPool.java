package io.troupe.actors.internal.cycle;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a {@link CyclePool} whose blocked threads are replaced. One thread does that for all pools
 * of the JVM, while any of them has a thread. No dispatcher is certain to have a free one, and
 * Pekko's scheduler stands still under a test's manual time. Thread-safe.
 */
public final class WatchedPool {
  /** The time between two searches for blocked threads. */
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The pool of each thread. The watcher runs while this is not empty. Guarded by the class. */
  private static final Map<Thread, CyclePool> POOLS = new HashMap<>();

  private final ThreadFactory threads;
  private final CyclePool pool;

  private WatchedPool(CyclePool.Settings settings, ThreadFactory threads) {
    this.threads = threads;
    this.pool = new CyclePool(settings, this::newThread);
  }

  public static CyclePool create(CyclePool.Settings settings, ThreadFactory threads) {
    return new WatchedPool(settings, threads).pool;
  }

  private Thread newThread(Runnable work) {
    return threads.newThread(
        () -> {
          addCurrentThread(pool);
          work.run();
        });
  }

  private static synchronized void addCurrentThread(CyclePool pool) {
    if (POOLS.isEmpty()) {
      Thread watcher = new Thread(WatchedPool::watch, "troupe-blocked-threads");
      watcher.setDaemon(true);
      watcher.start();
    }
    POOLS.put(Thread.currentThread(), pool);
  }

  private static synchronized Set<CyclePool> withThreads() {
    POOLS.keySet().removeIf(thread -> !thread.isAlive());
    return Set.copyOf(POOLS.values());
  }

  private static void watch() {
    for (Set<CyclePool> pools = withThreads(); !pools.isEmpty(); pools = withThreads()) {
      try {
        pools.forEach(CyclePool::replaceBlocked);
      } catch (OutOfMemoryError noThread) {
        // The next search tries again.
      }
      LockSupport.parkNanos(INTERVAL_NANOS);
      Thread.interrupted(); // or it would never pause again
    }
  }
}
