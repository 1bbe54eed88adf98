package io.troupe.actors.internal.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** Pekko's scheduler with a clock that a test moves. It runs single tasks only. */
public final class ManualScheduler implements Scheduler {
  private final List<Task> waiting = new ArrayList<>();
  private long nowNanos;

  long nanoTime() {
    return nowNanos;
  }

  /** Returns how many tasks wait. */
  int tasks() {
    return waiting.size();
  }

  /** Moves the clock, and runs the tasks that are due then. */
  void pass(Duration time) {
    nowNanos += time.toNanos();
    for (Task task : List.copyOf(waiting)) {
      if (task.dueNanos <= nowNanos && waiting.remove(task)) {
        task.run.run();
      }
    }
  }

  private final class Task implements Cancellable {
    private final long dueNanos;
    private final Runnable run;
    private boolean isCancelled;

    private Task(long dueNanos, Runnable run) {
      this.dueNanos = dueNanos;
      this.run = run;
    }

    @Override
    public boolean cancel() {
      boolean wasWaiting = waiting.remove(this);
      isCancelled |= wasWaiting;
      return wasWaiting;
    }

    @Override
    public boolean isCancelled() {
      return isCancelled;
    }
  }

  @Override
  public Cancellable scheduleOnce(Duration delay, Runnable run, ExecutionContext executor) {
    Task task = new Task(nowNanos + delay.toNanos(), run);
    waiting.add(task);
    return task;
  }

  @Override
  public Cancellable scheduleOnce(FiniteDuration delay, Runnable run, ExecutionContext executor) {
    return scheduleOnce(Duration.ofNanos(delay.toNanos()), run, executor);
  }

  @Override
  public Cancellable scheduleWithFixedDelay(
      FiniteDuration first, FiniteDuration delay, Runnable run, ExecutionContext executor) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Cancellable scheduleWithFixedDelay(
      Duration first, Duration delay, Runnable run, ExecutionContext executor) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Cancellable scheduleAtFixedRate(
      FiniteDuration first, FiniteDuration interval, Runnable run, ExecutionContext executor) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Cancellable scheduleAtFixedRate(
      Duration first, Duration interval, Runnable run, ExecutionContext executor) {
    throw new UnsupportedOperationException();
  }
}
