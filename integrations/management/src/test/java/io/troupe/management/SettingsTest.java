package io.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.testing.DirectoriesOnDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          tokn = hunter2;                       tokn
          server = maybe;                       server is invalid: use auto, on or off
          token = hunter2;                      token is invalid: a token has 16 to
          token = [hunter2];                    token is invalid: give a text
          token = hunter2, token-file = x;      token-file is invalid: set either
          token-file = no-such-file;            token-file is invalid: name a file
          allowed-hosts = ["http://a.example"]; allowed-hosts is invalid: give names without
          locations = ["s3:bucket"];            locations is invalid
          tls.key-store = no-such-file;         tls.key-store is invalid: no-such-file is not a file
          max-connections = 0;                  max-connections is invalid: use a number from 8 to
          idle-timeout = 60;                    idle-timeout is invalid: use a duration from 100 ms
          max-body-bytes = 1 GiB;               max-body-bytes is invalid
          """)
  void a_wrong_setting_is_refused_with_its_key_and_without_a_secret(String wrong, String message) {
    Config config =
        ConfigFactory.load(ConfigFactory.parseString("troupe.management { " + wrong + " }"));

    assertThatThrownBy(() -> Troupe.check("test", config))
        .isInstanceOf(TroupeConfigurationException.class)
        .hasMessageContaining("troupe.management." + message)
        .hasMessageNotContaining("hunter2");
  }

  /** The hosts are only values: nothing is bound. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          0.0.0.0;   node-id = a;                                      true
          0.0.0.0;   node-id = a, management.token = 0123456789abcdef; true
          0.0.0.0;   node-id = a, private-network = on;                false
          0.0.0.0;   node-id = a, management.server = off;             false
          0.0.0.0;   management.server = on;                           false
          127.0.0.1; node-id = a, data-dir = /var/lib/bank;            false
          """)
  void a_node_whose_port_is_beyond_loopback_needs_tls_or_a_private_network(
      String host,
      String settings,
      boolean isRefused,
      @TempDir(factory = DirectoriesOnDisk.class) Path directory) {
    Config config =
        ConfigFactory.load(
            ConfigFactory.parseString(
                "pekko.management.http.hostname = \"%s\", troupe { data-dir = \"%s\", %s }"
                    .formatted(host, directory, settings)));

    Throwable refusal = catchThrowable(() -> Troupe.check("test", config));

    if (isRefused) {
      assertThat(refusal)
          .hasMessageContainingAll("management.tls.key-store", "troupe.private-network = on");
    } else {
      assertThat(refusal).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "troupe.management.trust-loopback, --token-file",
    "troupe.sharding.audit-key-file, troupe audit digest"
  })
  void a_key_that_is_gone_is_refused_with_its_replacement(String key, String replacement) {
    Config config = ConfigFactory.load(ConfigFactory.parseString(key + " = off"));

    assertThatThrownBy(() -> Troupe.check("test", config))
        .hasMessageContainingAll(key, "no longer exists", replacement);
  }
}
