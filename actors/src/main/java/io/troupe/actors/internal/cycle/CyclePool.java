package io.troupe.actors.internal.cycle;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs a dispatcher's tasks on as few threads as can keep up with them. To wake a thread costs as
 * much as a hundred messages, and work that is spread over many threads comes in small pieces.
 *
 * <p>One thread runs the {@link Tasks} until there are none: that is a cycle. A further thread
 * joins it only when tasks have waited for {@link Settings#maxWaitNanos}, or take as long. All
 * tasks are in the pool, none with a thread, so a thread that blocks holds up only its own task.
 * Thread-safe.
 */
public final class CyclePool extends AbstractExecutorService {
  /** The threads that may replace those which are blocked. */
  static final int MAX_EXTRA_THREADS = 256;

  private static final long KEEP_ALIVE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final ThreadLocal<@Nullable Worker> CURRENT = new ThreadLocal<>();

  /**
   * The limits of a pool.
   *
   * @param threads that run at once, without those that are blocked
   * @param maxWaitNanos for a further thread, and for a {@link Step}. With 0, nothing is put off
   * @param blockedAfterNanos a thread that is in one task for so long counts as blocked
   */
  public record Settings(int threads, long maxWaitNanos, long blockedAfterNanos) {}

  private final Settings settings;
  private final ThreadFactory threads;
  private final CountDownLatch terminated = new CountDownLatch(1);
  private final Object lock = new Object();

  // Guarded by the lock.
  private final Tasks tasks;
  private final List<Worker> workers = new ArrayList<>();
  private final ArrayDeque<Worker> idle = new ArrayDeque<>();

  /** The pools that the next {@link Step#WAKE} wakes. */
  private final List<CyclePool> toWake = new ArrayList<>();

  /** The workers that are neither idle nor blocked. */
  private int running;

  /** The last time at which no task was waiting, or a thread was added. */
  private long keptUpNanos;

  private boolean wasLastTaskSlow;
  private boolean isShutDown;

  public CyclePool(Settings settings, ThreadFactory threads) {
    this.settings = settings;
    this.threads = threads;
    this.tasks = new Tasks(settings.maxWaitNanos());
  }

  /**
   * Runs a short task in a step of the calling thread's cycle, or at once on a thread that has
   * none.
   */
  public static void at(Step step, Runnable task) {
    CyclePool pool = current();
    if (pool == null) {
      task.run();
    } else {
      long now = System.nanoTime();
      synchronized (pool.lock) {
        pool.tasks.add(step, task, now);
      }
    }
  }

  /** Returns the pool whose task the calling thread runs. */
  public static Optional<CyclePool> ofThisThread() {
    return Optional.ofNullable(CURRENT.get()).map(Worker::pool);
  }

  /** Returns whether {@link #at} would put a task off in this pool. */
  public boolean isCurrent() {
    return current() == this;
  }

  /** Returns the pool in whose cycle the calling thread can put something off. */
  private static @Nullable CyclePool current() {
    Worker worker = CURRENT.get();
    return worker != null && worker.isRunning && worker.pool().putsOff() ? worker.pool() : null;
  }

  private boolean putsOff() {
    return settings.maxWaitNanos() > 0;
  }

  @Override
  public void execute(Runnable task) {
    CyclePool caller = current();
    boolean wantsThread;
    synchronized (lock) {
      if (isShutDown) {
        throw new RejectedExecutionException("the dispatcher has ended");
      }
      tasks.add(task);
      // A thread of this pool looks for itself, before its next task.
      wantsThread = caller != this && wantsThread(System.nanoTime());
    }
    if (wantsThread && caller != null && putsOff()) {
      caller.wakeAtEnd(this);
    } else if (wantsThread) {
      addThreadIfWanted();
    }
  }

  private void wakeAtEnd(CyclePool other) {
    synchronized (lock) {
      if (!toWake.contains(other)) {
        toWake.add(other);
        tasks.add(Step.WAKE, () -> wake(other), System.nanoTime());
      }
    }
  }

  private void wake(CyclePool other) {
    synchronized (lock) {
      toWake.remove(other);
    }
    other.addThreadIfWanted();
  }

  private boolean wantsThread(long nowNanos) {
    if (running == 0) {
      return !tasks.isEmpty();
    }
    return running < settings.threads()
        && tasks.hasReady()
        && (wasLastTaskSlow || nowNanos - keptUpNanos >= settings.maxWaitNanos());
  }

  private void addThreadIfWanted() {
    Worker added;
    boolean isNew;
    synchronized (lock) {
      long now = System.nanoTime();
      isNew = idle.isEmpty();
      if (!wantsThread(now)
          || (isNew && workers.size() >= settings.threads() + MAX_EXTRA_THREADS)) {
        return;
      }
      added = isNew ? new Worker() : idle.pop();
      if (isNew) {
        workers.add(added);
      }
      added.setRunning(true);
      keptUpNanos = now;
    }
    if (isNew) {
      added.start();
    } else {
      LockSupport.unpark(added.thread);
    }
  }

  /** Has another thread take the place of each that is blocked. Call it at short intervals. */
  public void replaceBlocked() {
    synchronized (lock) {
      long now = System.nanoTime();
      for (Worker worker : workers) {
        if (worker.isInTask && now - worker.taskBeganNanos >= settings.blockedAfterNanos()) {
          worker.setRunning(false);
          wasLastTaskSlow = true;
        }
      }
    }
    addThreadIfWanted();
  }

  @Override
  public void shutdown() {
    synchronized (lock) {
      isShutDown = true;
      idle.forEach(worker -> LockSupport.unpark(worker.thread));
      noteEnd();
    }
    addThreadIfWanted();
  }

  /** Pekko never calls this. It interrupts nobody, and lets the waiting tasks run. */
  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  private void noteEnd() {
    if (isShutDown && workers.isEmpty() && tasks.isEmpty()) {
      terminated.countDown();
    }
  }

  @Override
  public boolean isShutdown() {
    synchronized (lock) {
      return isShutDown;
    }
  }

  @Override
  public boolean isTerminated() {
    return terminated.getCount() == 0;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return terminated.await(timeout, unit);
  }

  /** One thread. It is running, blocked in a task, or idle. Its fields change under the lock. */
  private final class Worker {
    private final Thread thread = threads.newThread(this::work);
    private volatile boolean isRunning;
    private boolean isInTask;
    private long taskBeganNanos;

    private CyclePool pool() {
      return CyclePool.this;
    }

    private void setRunning(boolean now) {
      if (isRunning != now) {
        isRunning = now;
        running += now ? 1 : -1;
      }
    }

    private void start() {
      try {
        thread.start();
      } catch (OutOfMemoryError noThread) {
        synchronized (lock) {
          end();
        }
        throw noThread;
      }
    }

    private void work() {
      CURRENT.set(this);
      do {
        for (Runnable task = next(); task != null; task = next()) {
          try {
            task.run();
          } catch (Throwable thrown) {
            report(thrown);
          }
          Thread.interrupted(); // or the next task would take it for its own
        }
      } while (awaitWork());
    }

    private void report(Throwable thrown) {
      try {
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
      } catch (Throwable ignored) {
        // As the JVM does. The other tasks need this thread.
      }
    }

    /** Returns the next task, or makes this worker idle. */
    private @Nullable Runnable next() {
      long now = System.nanoTime();
      Runnable task;
      boolean wantsThread;
      synchronized (lock) {
        if (isInTask) {
          wasLastTaskSlow = now - taskBeganNanos >= settings.maxWaitNanos();
        }
        task = isRunning || running < settings.threads() ? tasks.next(now) : null;
        isInTask = task != null;
        taskBeganNanos = now;
        setRunning(isInTask);
        if (!isInTask) {
          idle.push(this);
        }
        if (!tasks.hasReady()) {
          keptUpNanos = now;
        }
        wantsThread = wantsThread(now);
      }
      if (wantsThread) {
        addThreadIfWanted();
      }
      return task;
    }

    /** Returns false if this thread is not needed any more. */
    private boolean awaitWork() {
      long untilNanos = System.nanoTime() + KEEP_ALIVE_NANOS;
      while (!isRunning) {
        long leftNanos = untilNanos - System.nanoTime();
        synchronized (lock) {
          if (!isRunning && (isShutDown || leftNanos <= 0)) {
            end();
            return false;
          }
        }
        LockSupport.parkNanos(CyclePool.this, leftNanos);
        Thread.interrupted();
      }
      return true;
    }

    private void end() {
      setRunning(false);
      idle.remove(this);
      workers.remove(this);
      noteEnd();
    }
  }
}
