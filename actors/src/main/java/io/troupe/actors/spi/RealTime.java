package io.troupe.actors.spi;

import io.troupe.actors.internal.pekko.RealTimeScheduler;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Scheduler;

/**
 * The scheduler for waits that must end under the test kit's {@code ManualTime} too, such as those
 * of a shutdown. Unlike {@link ReplicaHost#scheduler}, it starts no node. Thread-safe.
 */
public final class RealTime implements Extension {
  private static final ExtensionId<RealTime> ID =
      new ExtensionId<>() {
        @Override
        public RealTime createExtension(ActorSystem<?> system) {
          return new RealTime(RealTimeScheduler.of(system));
        }
      };

  private final Scheduler scheduler;

  private RealTime(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Returns the system's own scheduler, or under manual time one that ends with the system. */
  public static Scheduler schedulerOf(ActorSystem<?> system) {
    return ID.apply(system).scheduler;
  }
}
