package io.troupe.actors.spi;

import com.typesafe.config.Config;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ThreadPoolExecutorConfigurator;

/**
 * Pekko's {@code thread-pool-executor}, with the same settings, to which {@link BlockedThreads} can
 * add threads. A dispatcher names this class as its {@code executor}.
 */
public final class GrowingThreadPool extends ExecutorServiceConfigurator {
  private static final ThreadLocal<ThreadPoolExecutor> POOL = new ThreadLocal<>();

  private final ExecutorServiceConfigurator plain;

  /** Called by Pekko, with the dispatcher's configuration. */
  public GrowingThreadPool(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    this.plain =
        new ThreadPoolExecutorConfigurator(config.getConfig("thread-pool-executor"), prerequisites);
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    ExecutorServiceFactory factory = plain.createExecutorServiceFactory(id, threads);
    return () -> {
      ExecutorService executor = factory.createExecutorService();
      if (executor instanceof ThreadPoolExecutor pool) {
        markThreadsOf(pool);
      }
      return executor;
    };
  }

  private static void markThreadsOf(ThreadPoolExecutor pool) {
    ThreadFactory threads = pool.getThreadFactory();
    pool.setThreadFactory(
        work ->
            threads.newThread(
                () -> {
                  POOL.set(pool);
                  work.run();
                }));
  }

  /** Returns the pool of the calling thread, if it is one of these. */
  static Optional<ThreadPoolExecutor> current() {
    return Optional.ofNullable(POOL.get());
  }

  /** Lets {@code pool} have one more thread. Calls of this and {@link #shrink} must not overlap. */
  static void grow(ThreadPoolExecutor pool) {
    pool.setMaximumPoolSize(pool.getMaximumPoolSize() + 1);
    pool.setCorePoolSize(pool.getCorePoolSize() + 1);
  }

  /** Undoes one {@link #grow}. A thread ends when it has finished its task. */
  static void shrink(ThreadPoolExecutor pool) {
    pool.setCorePoolSize(pool.getCorePoolSize() - 1);
    pool.setMaximumPoolSize(pool.getMaximumPoolSize() - 1);
  }
}
