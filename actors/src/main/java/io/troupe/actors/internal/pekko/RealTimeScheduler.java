package io.troupe.actors.internal.pekko;

import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.internal.adapter.SchedulerAdapter;

/**
 * A scheduler that follows the machine's clock under the test kit's {@code ManualTime}, too. A test
 * stops the time of its own actors with that, and expects the journal to go on. {@link
 * SchedulerAdapter} is internal to Pekko.
 */
public final class RealTimeScheduler {
  private static final String MANUAL = "org.apache.pekko.testkit.ExplicitlyTriggeredScheduler";

  private RealTimeScheduler() {}

  /**
   * Returns the system's own scheduler, or under manual time a new one that ends with the system.
   */
  public static Scheduler of(ActorSystem<?> system) {
    org.apache.pekko.actor.ActorSystem classic = system.classicSystem();
    if (!classic.scheduler().getClass().getName().equals(MANUAL)) {
      return system.scheduler();
    }
    LightArrayRevolverScheduler real =
        new LightArrayRevolverScheduler(
            system.settings().config(),
            classic.log(),
            task -> {
              Thread thread = new Thread(task, system.name() + "-troupe-scheduler");
              thread.setDaemon(true);
              return thread;
            });
    classic.registerOnTermination((Runnable) real::close);
    return new SchedulerAdapter(real);
  }
}
