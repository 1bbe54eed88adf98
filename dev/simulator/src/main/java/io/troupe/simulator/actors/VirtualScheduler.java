package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import io.troupe.simulator.NodeClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.LoggingAdapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * The scheduler of a simulated ActorSystem: runs its tasks by the clock of their node, as Pekko's
 * does. Before {@link #start} it may be called by any thread, then by that of the simulation only.
 */
public final class VirtualScheduler extends AbstractScheduler {
  private static final double TICKS_PER_SECOND_MAX = 1000;

  private final List<Task> early = new ArrayList<>();
  private @Nullable NodeClock clock;

  /** Made by Pekko, with this signature. */
  @SuppressWarnings("unused") // the signature that Pekko looks for
  public VirtualScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {}

  /** Time begins to pass for this scheduler. */
  synchronized void start(NodeClock running) {
    clock = running;
    early.forEach(task -> running.after(task.delayNanos, task::run));
    early.clear();
  }

  @Override
  public synchronized Cancellable scheduleOnce(
      FiniteDuration delay, Runnable runnable, ExecutionContext executor) {
    Task task = new Task(delay.toNanos(), runnable, executor);
    if (clock == null) {
      early.add(task);
    } else {
      clock.after(task.delayNanos, task::run);
    }
    return task;
  }

  /** Deprecated for callers; here for the methods that are built on it. */
  @Override
  @SuppressWarnings("deprecation")
  public Cancellable schedule(
      FiniteDuration initialDelay,
      FiniteDuration interval,
      Runnable runnable,
      ExecutionContext executor) {
    Repeated repeated = new Repeated();
    repeated.next(initialDelay, interval, runnable, executor);
    return repeated;
  }

  @Override
  public double maxFrequency() {
    return TICKS_PER_SECOND_MAX;
  }

  /** One run of a task. */
  private static final class Task implements Cancellable {
    private final long delayNanos;
    private final Runnable runnable;
    private final ExecutionContext executor;
    private boolean isCancelled;
    private boolean hasRun;

    private Task(long delayNanos, Runnable runnable, ExecutionContext executor) {
      this.delayNanos = delayNanos;
      this.runnable = runnable;
      this.executor = executor;
    }

    @Override
    public synchronized boolean cancel() {
      boolean first = !isCancelled && !hasRun;
      isCancelled |= first;
      return first;
    }

    @Override
    public synchronized boolean isCancelled() {
      return isCancelled;
    }

    private void run() {
      synchronized (this) {
        if (isCancelled) {
          return;
        }
        hasRun = true;
      }
      executor.execute(runnable);
    }
  }

  /** A task that schedules itself anew after each run. */
  private final class Repeated implements Cancellable {
    private volatile boolean isCancelled;

    private void next(
        FiniteDuration delay,
        FiniteDuration interval,
        Runnable runnable,
        ExecutionContext executor) {
      Runnable run =
          () -> {
            if (!isCancelled) {
              runnable.run();
              next(interval, interval, runnable, executor);
            }
          };
      scheduleOnce(delay, run, executor);
    }

    @Override
    public boolean cancel() {
      boolean first = !isCancelled;
      isCancelled = true;
      return first;
    }

    @Override
    public boolean isCancelled() {
      return isCancelled;
    }
  }
}
