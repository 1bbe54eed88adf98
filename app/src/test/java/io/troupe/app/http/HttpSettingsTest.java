package io.troupe.app.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpSettingsTest {
  @Test
  void the_defaults_listen_on_the_loopback_interface_only() {
    HttpSettings settings = HttpSettings.from(ConfigFactory.load());

    assertThat(settings.host()).isEqualTo("127.0.0.1");
    assertThat(settings.maxBodyBytes()).isEqualTo(64 << 10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"troupe.app.http.prot", "troupe.app.htpp"})
  void a_misspelt_key_is_refused_with_the_other_keys_of_the_node(String key) {
    Config config = ConfigFactory.load(ConfigFactory.parseString(key + " = 80"));

    assertThatExceptionOfType(TroupeConfigurationException.class)
        .isThrownBy(() -> Troupe.check("test", config))
        .withMessageContaining("unknown key " + key);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "troupe.app.http.port = 70000     | troupe.app.http.port",
        "troupe.app.http.port = -1        | from 0 to 65535",
        "troupe.app.http.port = many      | port has type STRING rather than NUMBER",
        "troupe.app.http.max-body-bytes=0 | 1 B or more",
        "troupe.app.http.max-body-bytes=1G| at least 1100 below troupe.client.max-command-bytes",
        "troupe.app.http.body-timeout=0s  | 1 ms or more"
      })
  void what_is_wrong_is_named_with_key_and_fix(String line, String message) {
    Config config = ConfigFactory.load(ConfigFactory.parseString(line));

    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> HttpSettings.from(config))
        .withMessageContaining(message);
  }
}
