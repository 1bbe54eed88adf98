package io.troupe.management.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.management.internal.security.Guard;
import io.troupe.sharding.spi.Checkup;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The facts of the management port that the doctor gets, for addresses that no test binds. */
class ExposureTest {

  private static final String TOKEN = "troupe.management.token = the-token-of-this-test";

  private static Checkup.ManagementPort of(String host, String settings, boolean hasTls) {
    Guard guard =
        ManagementSettings.read(ConfigFactory.load(ConfigFactory.parseString(settings))).guard();
    return ManagementPort.exposureOf(guard, new InetSocketAddress(host, 7626), hasTls);
  }

  @Test
  void a_port_beyond_loopback_needs_a_token_and_tls() {
    assertThat(of("0.0.0.0", "", true).gap().orElseThrow()).contains("no credentials");
    assertThat(of("0.0.0.0", TOKEN, false).gap().orElseThrow()).contains("without TLS");
    assertThat(of("0.0.0.0", TOKEN, true))
        .isEqualTo(new Checkup.ManagementPort(true, Optional.empty()));
    assertThat(of("127.0.0.1", "", false))
        .isEqualTo(new Checkup.ManagementPort(false, Optional.empty()));
  }
}
