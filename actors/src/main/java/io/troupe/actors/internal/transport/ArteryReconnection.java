package io.troupe.actors.internal.transport;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Optional;

/**
 * Checks how Artery reconnects. Troupe cannot change Pekko's defaults for that: of two {@code
 * reference.conf} files, the one that is first on the class path wins.
 */
public final class ArteryReconnection {
  private static final String BACKOFF = "pekko.remote.artery.advanced.outbound-restart-backoff";
  private static final String RESTARTS = "pekko.remote.artery.advanced.outbound-max-restarts";
  private static final String DIRECT = "troupe.gateway.direct.enabled";
  private static final Duration DEFAULT_BACKOFF = Duration.ofSeconds(1);

  /** With fewer restarts, a short backoff uses them up while another node is down. */
  private static final int MIN_RESTARTS = 1_000;

  private ArteryReconnection() {}

  /** Returns what is wrong with the configuration of an ActorSystem, and the fix. */
  public static Optional<String> problem(Config system, Duration electionTimeout) {
    Duration backoff = system.getDuration(BACKOFF);
    int restarts = system.getInt(RESTARTS);
    if (backoff.compareTo(DEFAULT_BACKOFF) < 0 && restarts < MIN_RESTARTS) {
      return Optional.of(
          "%s = %d is too few for %s = %d ms: Artery will terminate this ActorSystem when another node is down for some seconds. Set it to 1000000 in application.conf"
              .formatted(RESTARTS, restarts, BACKOFF, backoff.toMillis()));
    }
    if (!system.getBoolean(DIRECT) && backoff.compareTo(electionTimeout) >= 0) {
      return Optional.of(
          "%s is off and %s = %d ms, but followers wait %d ms for their leader: groups elect another whenever connections are reset. Set it to 100 ms in application.conf, and %s to 1000000"
              .formatted(
                  DIRECT, BACKOFF, backoff.toMillis(), electionTimeout.toMillis(), RESTARTS));
    }
    return Optional.empty();
  }
}
