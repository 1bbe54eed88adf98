package io.troupe.sharding.internal.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.internal.backup.cut.CutSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSettingsTest {
  @ParameterizedTest
  @CsvSource({
    "target, \"s3://secret@my bucket\"",
    "interval, 0s",
    "full-interval, 10ms",
    "keep, 40000 days",
    "overdue-after, -1s",
    "max-rate, 1 KiB",
    "hold-writes, 0ms",
    "max-hold-writes, 10ms"
  })
  void a_wrong_value_is_refused_with_its_key(String name, String value) {
    String key = "troupe.sharding.backup." + name;
    Config config =
        ConfigFactory.parseString(key + " = " + value).withFallback(ConfigFactory.load());

    assertThatThrownBy(
            () -> {
              BackupSettings.read(config);
              CutSettings.read(config);
            })
        .isInstanceOf(TroupeConfigurationException.class)
        .hasMessageStartingWith(key)
        .hasMessageNotContaining("secret");
  }
}
