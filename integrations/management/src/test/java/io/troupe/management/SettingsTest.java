package io.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.management.internal.node.ManagementModule;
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
          127.0.0.1; false; '';                                             ''
          127.0.0.1; true;  '';                                             named-tokens-file
          127.0.0.1; false; token = 0123456789abcdef, trust-loopback = on;  trust-loopback = off
          127.0.0.1; true;  token = 0123456789abcdef;                       ''
          0.0.0.0;   false; '';                                             token-file
          0.0.0.0;   false; token = 0123456789abcdef;                       tls.key-store
          """)
  void the_notice_at_start_has_the_fix_for_an_unprotected_port(
      String host, boolean isOnNetwork, String settings, String fix) {
    Config config =
        ConfigFactory.load(
            ConfigFactory.parseString(
                "pekko.management.http.hostname = \"%s\", troupe.management { %s }"
                    .formatted(host, settings)));

    assertThat(new ManagementModule().unprotected(config, isOnNetwork))
        .filteredOn(gap -> !gap.contains("audit trail"))
        .hasSize(fix.isEmpty() ? 0 : 1)
        .allMatch(gap -> gap.endsWith("Set troupe.management." + fix));
  }
}
