package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ArteryReconnectionTest {
  private static final String SHORT_BACKOFF =
      "pekko.remote.artery.advanced.outbound-restart-backoff = 100ms\n";
  private static final String MANY_RESTARTS =
      "pekko.remote.artery.advanced.outbound-max-restarts = 1000000\n";
  private static final String ONLY_ARTERY = "troupe.gateway.direct.enabled = off\n";

  private static Optional<String> problem(String settings) {
    return ArteryReconnection.problem(
        ConfigFactory.parseString(settings).withFallback(ConfigFactory.defaultReference()),
        Duration.ofMillis(300));
  }

  @Test
  void the_defaults_of_pekko_are_a_problem_only_without_direct_connections() {
    assertThat(problem("")).isEmpty();
    assertThat(problem(ONLY_ARTERY).orElseThrow()).contains("outbound-restart-backoff = 1000 ms");
    assertThat(problem(ONLY_ARTERY + SHORT_BACKOFF + MANY_RESTARTS)).isEmpty();
  }

  @Test
  void a_short_backoff_needs_many_restarts() {
    assertThat(problem(SHORT_BACKOFF).orElseThrow()).contains("outbound-max-restarts = 5");
  }
}
