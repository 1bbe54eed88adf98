package io.troupe.actors.spi;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.internal.cycle.CyclePool;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.apache.pekko.dispatch.ThreadPoolConfig;
import scala.concurrent.ExecutionContext;

/**
 * The executor of Troupe's dispatchers, which name this class as their {@code executor}. It wakes a
 * further thread only when tasks have waited, and replaces threads that block. The number of
 * threads is that of Pekko's own executors: {@code thread-pool-executor.fixed-pool-size}, or if
 * that is off, that of the section {@code fork-join-executor}.
 */
public final class CycleExecutor extends ExecutorServiceConfigurator {
  /** The time between two searches for blocked threads. */
  private static final Duration INTERVAL = Duration.ofMillis(20);

  private static final String FIXED_SIZE = "thread-pool-executor.fixed-pool-size";

  private final CyclePool.Settings settings;
  private final Scheduler scheduler;

  /** Called by Pekko, with the dispatcher's configuration. */
  public CycleExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    this.scheduler = prerequisites.scheduler();
    this.settings =
        new CyclePool.Settings(
            threadsIn(config),
            config.getDuration("cycle.max-wait").toNanos(),
            config.getDuration("cycle.blocked-after").toNanos());
  }

  private static int threadsIn(Config config) {
    boolean isFixed = !config.getString(FIXED_SIZE).equals("off");
    int threads =
        isFixed
            ? config.getInt(FIXED_SIZE)
            : ThreadPoolConfig.scaledPoolSize(
                config.getInt("fork-join-executor.parallelism-min"),
                config.getDouble("fork-join-executor.parallelism-factor"),
                config.getInt("fork-join-executor.parallelism-max"));
    if (threads < 1) {
      throw new ConfigException.BadValue(
          config.getString("id") + "." + (isFixed ? FIXED_SIZE : "fork-join-executor"),
          "it gives " + threads + " threads; allow at least one");
    }
    return threads;
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    ThreadFactory named =
        threads instanceof MonitorableThreadFactory pekko
            ? pekko.withName(pekko.name() + "-" + id)
            : threads;
    return () -> {
      CyclePool pool = new CyclePool(settings, named);
      watch(pool);
      return pool;
    };
  }

  /** On the scheduler's own thread: no dispatcher is certain to have a free one. */
  private void watch(CyclePool pool) {
    try {
      scheduler.scheduleOnce(
          INTERVAL,
          () -> {
            if (!pool.isTerminated()) {
              watch(pool);
              pool.replaceBlocked();
            }
          },
          ExecutionContext.parasitic$.MODULE$);
    } catch (IllegalStateException ended) {
      // The ActorSystem has ended, and the pool only runs its last tasks.
    }
  }
}
