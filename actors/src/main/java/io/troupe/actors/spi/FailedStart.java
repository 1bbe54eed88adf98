package io.troupe.actors.spi;

import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.slf4j.LoggerFactory;

/**
 * Gives a process whose start Troupe refuses the exit code of a failure. Pekko terminates an
 * ActorSystem whose library extension throws, and with {@code exit-jvm} it then exits with 0.
 */
public final class FailedStart {
  private FailedStart() {}

  /** Returns what {@code create} makes, for an extension that starts with the ActorSystem. */
  public static <T> T guard(ClassicActorSystemProvider provider, Supplier<T> create) {
    try {
      return create.get();
    } catch (RuntimeException | LinkageError failure) {
      ActorSystem system = provider.classicSystem();
      CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
      if (system.settings().config().getBoolean("pekko.coordinated-shutdown.exit-jvm")
          && shutdown.getShutdownReason().isEmpty()) {
        // The JVM may exit before the application has printed the exception.
        LoggerFactory.getLogger(FailedStart.class).error("The node cannot start", failure);
        var _ = shutdown.runAll(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
      }
      throw failure;
    }
  }
}
