package io.troupe.actors.internal.node;

import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.spi.RealTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Fails the requests of all groups, synods and registers that no actor answers: on timeout, and
 * when the ActorSystem ends. Thread-safe.
 */
final class PendingRequests {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final List<Callers<?, ?>> callers = new CopyOnWriteArrayList<>();
  private volatile boolean hasEnded;

  /** Starts to look for timeouts, and for the end of the system. */
  void watch(ActorSystem<?> system) {
    NodeStart.onEnd(system, this::endAll);
    RealTime.schedulerOf(system)
        .scheduleWithFixedDelay(
            INTERVAL,
            INTERVAL,
            () -> callers.forEach(Callers::answerLate),
            system.dispatchers().lookup(TroupeDispatcher.IO));
  }

  void register(Callers<?, ?> some) {
    callers.add(some);
    if (hasEnded) {
      endAll();
    }
  }

  /** Fails the requests of one group, now and later. */
  void end(Callers<?, ?> some, String why) {
    callers.remove(some);
    some.end(why);
  }

  private void endAll() {
    hasEnded = true;
    callers.forEach(some -> some.end("the ActorSystem has ended"));
  }
}
