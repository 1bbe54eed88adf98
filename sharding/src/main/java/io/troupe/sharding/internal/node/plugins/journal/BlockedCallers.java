package io.troupe.sharding.internal.node.plugins.journal;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * Keeps a fork-join dispatcher of the application going while serializers block its threads.
 * Queries and the writes of durable states run them on the caller's thread. If that is found in the
 * same call twice in a row, and tasks are waiting, an extra thread runs these until the call has
 * returned. A quick call only counts itself, whereas {@link ForkJoinPool#managedBlock} would wake a
 * thread for each one. Thread-safe.
 */
final class BlockedCallers {
  /** The time between two looks at the threads. Others wait twice as long at most. */
  private static final Duration INTERVAL = Duration.ofMillis(20);

  /** An idle extra thread checks so often whether it is still needed. */
  private static final long IDLE_MILLIS = 100;

  private static final int MAX_EXTRA_THREADS = 256;
  private static final String EXTRA = "-extra";

  private final Set<Watched> watched = ConcurrentHashMap.newKeySet();
  private final Semaphore extraThreads = new Semaphore(MAX_EXTRA_THREADS);
  private final Scheduler scheduler;
  private boolean isLooking;

  @SuppressWarnings("ThreadLocalUsage") // one for each ActorSystem, which owns the threads
  private final ThreadLocal<Watched> current = ThreadLocal.withInitial(this::watchThisThread);

  BlockedCallers(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Returns what {@code code} returns, which may block. */
  <T> T run(Supplier<T> code) {
    if (!ForkJoinTask.inForkJoinPool() && !(Thread.currentThread() instanceof Extra)) {
      return code.get(); // a value on an application's thread would keep its class loader
    }
    Watched thread = current.get();
    if (thread.isInCall()) {
      return code.get();
    }
    thread.step();
    try {
      return code.get();
    } finally {
      thread.step();
    }
  }

  private Watched watchThisThread() {
    Thread thread = Thread.currentThread();
    ForkJoinPool pool = thread instanceof Extra extra ? extra.pool : ForkJoinTask.getPool();
    Watched made = new Watched(thread, pool);
    if (pool != null) {
      watched.add(made);
      beginLooking();
    }
    return made;
  }

  /** On the scheduler's own thread: no dispatcher is certain to have a free one. */
  private synchronized void beginLooking() {
    if (!isLooking) {
      isLooking = true;
      scheduler.scheduleWithFixedDelay(
          INTERVAL, INTERVAL, this::look, ExecutionContext.parasitic$.MODULE$);
    }
  }

  private synchronized void look() {
    watched.removeIf(each -> !each.thread.isAlive() && !each.hasExtra);
    for (Watched each : watched) {
      long steps = each.steps.get();
      boolean isSameCall = steps % 2 == 1 && steps == each.stepsAtLastLook;
      each.stepsAtLastLook = steps;
      ForkJoinPool pool = each.pool;
      if (isSameCall
          && !each.hasExtra
          && pool != null
          && (pool.hasQueuedSubmissions() || pool.getQueuedTaskCount() > 0)
          && extraThreads.tryAcquire()) {
        each.hasExtra = true;
        new Extra(each, pool, steps).start();
      }
    }
  }

  /** A thread that has run code that may block. */
  private static final class Watched {
    private final Thread thread;
    private final @Nullable ForkJoinPool pool;

    /** Counts the beginnings and ends of calls, so it is odd during one. */
    private final AtomicLong steps = new AtomicLong();

    private long stepsAtLastLook;
    private volatile boolean hasExtra;

    private Watched(Thread thread, @Nullable ForkJoinPool pool) {
      this.thread = thread;
      this.pool = pool;
    }

    private boolean isInCall() {
      return steps.getPlain() % 2 == 1;
    }

    private void step() {
      steps.setRelease(steps.getPlain() + 1);
    }
  }

  /** Runs the tasks of a pool in the place of a thread that is blocked. */
  private final class Extra extends Thread {
    private final Watched blocked;
    private final ForkJoinPool pool;
    private final long steps;

    private Extra(Watched blocked, ForkJoinPool pool, long steps) {
      super(blocked.thread.getName().replace(EXTRA, "") + EXTRA);
      this.blocked = blocked;
      this.pool = pool;
      this.steps = steps;
      setDaemon(true);
      setContextClassLoader(blocked.thread.getContextClassLoader());
      setUncaughtExceptionHandler(pool.getUncaughtExceptionHandler());
    }

    @Override
    public void run() {
      try {
        boolean isPoolIdle = false;
        while (blocked.steps.get() == steps && !isPoolIdle) {
          // Who waits for a ForkJoinPool runs its tasks meanwhile.
          isPoolIdle = pool.awaitQuiescence(IDLE_MILLIS, TimeUnit.MILLISECONDS);
        }
      } finally {
        blocked.hasExtra = false;
        extraThreads.release();
      }
    }
  }
}
