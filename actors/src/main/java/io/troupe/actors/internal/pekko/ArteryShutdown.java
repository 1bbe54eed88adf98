package io.troupe.actors.internal.pekko;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import java.time.Duration;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the wait of a terminating ActorSystem for Artery. Artery waits without a limit for its
 * streams, and after a failure of TLS one of them may never end. When the actor that waits is
 * stopped, Pekko goes on to stop all system actors, and with them the streams and their sockets.
 */
public final class ArteryShutdown extends AbstractActorWithTimers {

  private static final Logger LOG = LoggerFactory.getLogger(ArteryShutdown.class);
  private static final String FLUSH_TIMEOUT = "pekko.remote.artery.advanced.shutdown-flush-timeout";

  /** The time for the streams, after Artery's flush. They usually take some milliseconds. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private enum Overdue {
    INSTANCE
  }

  private ArteryShutdown() {
    getContext().watch(((ExtendedActorSystem) getContext().getSystem()).guardian());
  }

  /** Call it once, for a system with Artery. */
  public static void bound(ActorSystem system) {
    ((ExtendedActorSystem) system)
        .systemActorOf(
            PortableProps.create(ArteryShutdown.class, ArteryShutdown::new)
                .withDispatcher("pekko.actor.internal-dispatcher"),
            "troupe-artery-shutdown");
  }

  /** Artery's shutdown begins when the application's actors have ended. */
  @Override
  public Receive createReceive() {
    Duration limit =
        getContext().getSystem().settings().config().getDuration(FLUSH_TIMEOUT).plus(PATIENCE);
    return PortableReceive.builder()
        .match(
            Terminated.class,
            guardian -> getTimers().startSingleTimer(Overdue.INSTANCE, Overdue.INSTANCE, limit))
        .match(
            Overdue.class,
            overdue -> {
              LOG.warn("Artery has not ended within {} ms, and is stopped", limit.toMillis());
              getContext()
                  .actorSelection("/system/remoting-terminator")
                  .tell(PoisonPill.getInstance(), getSelf());
            })
        .build();
  }
}
