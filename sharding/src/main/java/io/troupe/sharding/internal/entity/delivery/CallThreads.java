package io.troupe.sharding.internal.entity.delivery;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The threads on which the functions of calls run. A task never waits for a thread, so a function
 * that blocks holds up no other. {@link CallTurns} bounds the tasks of each kind.
 */
final class CallThreads {
  private static final long IDLE_SECONDS = 10;

  private CallThreads() {}

  /** Returns a pool that has no thread while it is idle, and ends with the system. */
  static Executor of(ActorSystem<?> system) {
    ExecutorService pool =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> {
              Thread thread = new Thread(task, system.name() + "-troupe-call");
              thread.setDaemon(true);
              thread.setContextClassLoader(system.dynamicAccess().classLoader());
              return thread;
            });
    system.getWhenTerminated().whenCompleteAsync((done, any) -> pool.shutdownNow(), Runnable::run);
    return pool;
  }
}
