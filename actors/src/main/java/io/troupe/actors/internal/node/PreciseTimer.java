package io.troupe.actors.internal.node;

import io.troupe.actors.internal.group.FramePacer;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Times delays of a few milliseconds, which Pekko's scheduler would make 10 to 20 ms long. Its
 * thread exists only while it is used, and ends with the ActorSystem. Thread-safe.
 */
final class PreciseTimer implements FramePacer.Timer {
  private static final long KEEP_ALIVE_SECONDS = 10;

  private final ScheduledThreadPoolExecutor thread;
  private final Executor executor;

  /**
   * @param executor runs the tasks
   */
  PreciseTimer(ActorSystem<?> system, Executor executor) {
    this.executor = executor;
    this.thread =
        new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name(system.name() + "-troupe-timer").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    thread.setKeepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
    thread.allowCoreThreadTimeOut(true);
    var _ = system.getWhenTerminated().thenRun(thread::shutdownNow);
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    var _ = thread.schedule(() -> executor.execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
  }
}
