package io.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.net.BindException;
import java.util.Map;
import org.apache.pekko.remote.RemoteTransportException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartFailuresTest {
  /** All hosts are literals, so no name server is asked. */
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, canonical.port = 25521: cannot listen",
    "[::unknown], canonical.hostname = [::unknown] is an unknown host",
    "[2001:db8::1], canonical.hostname = [2001:db8::1] is another machine"
  })
  void a_port_that_cannot_be_bound_is_blamed_on_the_host_if_that_is_wrong(
      String host, String words) {
    Map<String, String> settings =
        Map.of(
            "pekko.remote.artery.canonical.hostname",
            host,
            "pekko.remote.artery.canonical.port",
            "25521");
    Exception failure = new RemoteTransportException("Failed to bind", new BindException());

    assertThat(StartFailures.explain(failure, ConfigFactory.parseMap(settings)))
        .hasMessageContaining(words);
  }
}
