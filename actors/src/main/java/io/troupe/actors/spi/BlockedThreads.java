package io.troupe.actors.spi;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * Keeps a dispatcher going while state machines or serializers block its threads. If a thread is
 * found in the same call twice in a row, and tasks are waiting, an extra thread runs these tasks
 * until the call has returned. A quick call only counts itself, whereas {@link
 * ForkJoinPool#managedBlock} would wake a thread for each one. The dispatcher's executor must be a
 * fork-join pool or a {@link GrowingThreadPool}. Applications do not need this class. Thread-safe.
 */
public final class BlockedThreads implements Extension {
  /** The time between two looks at the threads. Others wait twice as long at most. */
  private static final Duration INTERVAL = Duration.ofMillis(20);

  /** A call of {@link #runLong} counts as blocked after so many looks: a second. */
  private static final int LONG_LOOKS = 50;

  /** An idle extra thread checks so often whether it is still needed. */
  private static final long IDLE_MILLIS = 100;

  /** For each dispatcher, so that the calls on one cannot use up the threads of another. */
  private static final int MAX_EXTRA_THREADS = 256;

  private static final String EXTRA = "-extra";

  private static final ExtensionId<BlockedThreads> ID =
      new ExtensionId<>() {
        @Override
        public BlockedThreads createExtension(ActorSystem<?> system) {
          return start(system);
        }
      };

  private final boolean isWatching;
  private final Set<Watched> watched = ConcurrentHashMap.newKeySet();
  private final Map<ExecutorService, Semaphore> extraThreads = new ConcurrentHashMap<>();

  @SuppressWarnings("ThreadLocalUsage") // one for each ActorSystem, which owns the threads
  private final ThreadLocal<Watched> current = ThreadLocal.withInitial(this::watchThisThread);

  private BlockedThreads(boolean isWatching) {
    this.isWatching = isWatching;
  }

  /** Returns the extension of {@code system}. */
  public static BlockedThreads get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  private static BlockedThreads start(ActorSystem<?> system) {
    Config config = system.settings().config();
    BlockedThreads threads =
        new BlockedThreads(
            config.getString("troupe.dispatcher.executor").equals("fork-join-executor")
                || config
                    .getString("troupe.disk-machine-dispatcher.executor")
                    .equals(GrowingThreadPool.class.getName()));
    if (threads.isWatching) {
      // On the scheduler's own thread: no dispatcher is certain to have a free one.
      system
          .scheduler()
          .scheduleWithFixedDelay(
              INTERVAL, INTERVAL, threads::look, ExecutionContext.parasitic$.MODULE$);
    }
    return threads;
  }

  /** Returns what {@code code} returns, which may block. */
  public <T> T run(Supplier<T> code) {
    return run(code, 1);
  }

  /**
   * Does the same for work that often takes a while, and of which the dispatcher should run only a
   * few at once. Others wait for it for a second.
   */
  public <T> T runLong(Supplier<T> code) {
    return run(code, LONG_LOOKS);
  }

  private <T> T run(Supplier<T> code, int looksUntilBlocked) {
    if (!isWatching) {
      return code.get();
    }
    Watched thread = current.get();
    if (thread.isInCall()) {
      return code.get();
    }
    thread.looksUntilBlocked = looksUntilBlocked;
    thread.step();
    try {
      return code.get();
    } finally {
      thread.step();
    }
  }

  private Watched watchThisThread() {
    Thread thread = Thread.currentThread();
    ExecutorService pool =
        thread instanceof Extra extra
            ? extra.pool
            : GrowingThreadPool.current()
                .map(ExecutorService.class::cast)
                .orElse(ForkJoinTask.getPool());
    Watched made = new Watched(thread, pool);
    if (pool != null) {
      watched.add(made);
    }
    return made;
  }

  private synchronized void look() {
    watched.removeIf(each -> !each.thread.isAlive() && !each.hasExtra);
    extraThreads.keySet().removeIf(ExecutorService::isTerminated); // Pekko replaces idle pools
    for (Watched each : watched) {
      long steps = each.steps.get();
      boolean isSameCall = steps % 2 == 1 && steps == each.stepsAtLastLook;
      each.stepsAtLastLook = steps;
      each.looksInCall = isSameCall ? each.looksInCall + 1 : 0;
      boolean needsExtra =
          isSameCall && each.looksInCall >= each.looksUntilBlocked && !each.hasExtra;
      if (each.pool instanceof ForkJoinPool pool) {
        if (needsExtra
            && (pool.hasQueuedSubmissions() || pool.getQueuedTaskCount() > 0)
            && extraThreadsOf(pool).tryAcquire()) {
          each.hasExtra = true;
          new Extra(each, pool, steps).start();
        }
      } else if (each.pool instanceof ThreadPoolExecutor pool) {
        if (needsExtra && !pool.getQueue().isEmpty() && extraThreadsOf(pool).tryAcquire()) {
          each.hasExtra = true;
          GrowingThreadPool.grow(pool);
        } else if (each.hasExtra && !isSameCall) {
          each.hasExtra = false;
          GrowingThreadPool.shrink(pool);
          extraThreadsOf(pool).release();
        }
      }
    }
  }

  private Semaphore extraThreadsOf(ExecutorService pool) {
    return extraThreads.computeIfAbsent(pool, any -> new Semaphore(MAX_EXTRA_THREADS));
  }

  /** A thread that has run code that may block. */
  private static final class Watched {
    private final Thread thread;
    private final @Nullable ExecutorService pool;

    /** Counts the beginnings and ends of calls, so it is odd during one. */
    private final AtomicLong steps = new AtomicLong();

    /** Of the present call; {@link #step} publishes it. */
    private int looksUntilBlocked;

    private long stepsAtLastLook;
    private long looksInCall;
    private volatile boolean hasExtra;

    private Watched(Thread thread, @Nullable ExecutorService pool) {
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
        extraThreadsOf(pool).release();
      }
    }
  }
}
