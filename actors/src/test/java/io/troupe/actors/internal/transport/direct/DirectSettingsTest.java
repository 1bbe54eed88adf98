package io.troupe.actors.internal.transport.direct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.TroupeConfigurationException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectSettingsTest {
  private static final Address SELF = new Address("pekko", "bank", "127.0.0.1", 7355);

  @ParameterizedTest
  @ValueSource(strings = {"troupe.gateway.direct.port", "troupe.gateway.direct.bind-port"})
  void a_number_that_is_no_port_is_reported_with_its_key(String key) {
    Config config = ConfigFactory.parseString(key + " = 70000").withFallback(ConfigFactory.load());

    assertThatThrownBy(() -> DirectSettings.read(config, SELF))
        .isInstanceOf(TroupeConfigurationException.class)
        .hasMessageContaining(key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"<getHostAddress>", "<getHostName>"})
  void the_port_is_bound_to_the_host_that_artery_is_bound_to(String host)
      throws UnknownHostException {
    Config config =
        ConfigFactory.parseString("pekko.remote.artery.bind.hostname = \"" + host + "\"")
            .withFallback(ConfigFactory.load());
    Address behindNat = new Address("pekko", "bank", "127.0.0.77", 7355);

    DirectSettings settings = DirectSettings.read(config, behindNat).orElseThrow();

    assertThat(settings.bound().getAddress()).isEqualTo(InetAddress.getLocalHost());
  }
}
