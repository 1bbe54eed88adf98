package io.troupe.actors.spi;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.internal.cycle.CyclePool;
import io.troupe.actors.internal.cycle.WatchedPool;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.apache.pekko.dispatch.ThreadPoolConfig;

/**
 * The executor of Troupe's dispatchers, which name this class as their {@code executor}. It wakes a
 * further thread only when tasks have waited, and replaces threads that block. The number of
 * threads is that of Pekko's own executors: {@code thread-pool-executor.fixed-pool-size}, or if
 * that is off, that of the section {@code fork-join-executor}.
 */
public final class CycleExecutor extends ExecutorServiceConfigurator {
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
    return () -> WatchedPool.create(settings, named, scheduler);
  }
}
