package io.troupe.actors.internal.cycle;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.Scheduler;
import scala.concurrent.ExecutionContext;

/**
 * Makes a {@link CyclePool} whose blocked threads are replaced. No dispatcher is certain to have a
 * free thread for that. So Pekko's scheduler searches all pools of the JVM, as it wakes anyway. One
 * thread takes over while no scheduler does, as under a test's manual time. Thread-safe.
 */
public final class WatchedPool {
  /** The time between two searches for blocked threads. */
  private static final Duration INTERVAL = Duration.ofMillis(20);

  /** A scheduler with fewer ticks in a second would search late. */
  private static final double MIN_TICKS = 100;

  /** The time between two checks that a scheduler still searches. */
  private static final Duration REST = Duration.ofSeconds(1);

  /** The pool of each thread. The watcher runs while this is not empty. Guarded by the class. */
  private static final Map<Thread, CyclePool> POOLS = new HashMap<>();

  /** Those that have been asked to search. Guarded by the class. */
  private static final Set<Scheduler> SCHEDULERS = Collections.newSetFromMap(new WeakHashMap<>());

  /** The values of {@link #POOLS}. */
  private static final AtomicReference<Set<CyclePool>> WATCHED = new AtomicReference<>(Set.of());

  /** The time of the last search by a scheduler. */
  private static final AtomicLong SEARCHED_NANOS =
      new AtomicLong(System.nanoTime() - REST.toNanos());

  private final ThreadFactory threads;
  private final CyclePool pool;

  private WatchedPool(CyclePool.Settings settings, ThreadFactory threads) {
    this.threads = threads;
    this.pool = new CyclePool(settings, this::newThread);
  }

  /** Makes a pool of the ActorSystem that has this scheduler. */
  public static CyclePool create(
      CyclePool.Settings settings, ThreadFactory threads, Scheduler scheduler) {
    searchWith(scheduler);
    return new WatchedPool(settings, threads).pool;
  }

  private static synchronized void searchWith(Scheduler scheduler) {
    if (scheduler.maxFrequency() >= MIN_TICKS && SCHEDULERS.add(scheduler)) {
      try {
        scheduler.scheduleAtFixedRate(
            INTERVAL, INTERVAL, WatchedPool::onTick, ExecutionContext.parasitic$.MODULE$);
      } catch (IllegalStateException hasEnded) {
        // The watcher searches.
      }
    }
  }

  /** Of several schedulers in one JVM, most find that another has just searched. */
  private static void onTick() {
    long now = System.nanoTime();
    if (now - SEARCHED_NANOS.get() >= INTERVAL.toNanos() / 4) {
      SEARCHED_NANOS.set(now);
      search();
    }
  }

  private static void search() {
    try {
      Objects.requireNonNull(WATCHED.get()).forEach(CyclePool::replaceBlocked);
    } catch (OutOfMemoryError noThread) {
      // The next search tries again.
    }
  }

  private Thread newThread(Runnable work) {
    return threads.newThread(() -> {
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
    WATCHED.set(Set.copyOf(POOLS.values()));
  }

  /** Returns whether any thread is left. */
  private static synchronized boolean forgetEndedThreads() {
    if (POOLS.keySet().removeIf(thread -> !thread.isAlive())) {
      WATCHED.set(Set.copyOf(POOLS.values()));
    }
    return !POOLS.isEmpty();
  }

  private static void watch() {
    while (forgetEndedThreads()) {
      search();
      boolean isRelieved = System.nanoTime() - SEARCHED_NANOS.get() < 2 * INTERVAL.toNanos();
      LockSupport.parkNanos((isRelieved ? REST : INTERVAL).toNanos());
      Thread.interrupted(); // or it would never pause again
    }
  }
}
