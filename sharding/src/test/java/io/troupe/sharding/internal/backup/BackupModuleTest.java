package io.troupe.sharding.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupModuleTest {
  @ParameterizedTest
  @CsvSource({
    "'', false, 0",
    "'', true, 1",
    "target = backups, false, 1",
    "'target = backups, key-file = keys', true, 0"
  })
  void the_notice_at_start_names_clear_backups_except_on_a_developers_machine(
      String settings, boolean isServer, int gaps) {
    Config config =
        ConfigFactory.parseString("troupe.sharding.backup {" + settings + "}")
            .withFallback(ConfigFactory.defaultReference());

    assertThat(new BackupModule().unprotected(config, isServer))
        .hasSize(gaps)
        .allMatch(gap -> gap.endsWith("troupe.sharding.backup.key-file"));
  }
}
