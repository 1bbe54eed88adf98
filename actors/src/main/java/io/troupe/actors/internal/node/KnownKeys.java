package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.Section;

/** The keys below {@code troupe}: those of all modules' {@code reference.conf} files. */
final class KnownKeys {
  /** The keys that stand under a name that the application chooses. */
  private static final String UNDER_NAMES =
      """
      troupe {
        groups."*" { voters = [], raft = ${troupe.raft}, client = ${troupe.client} }
        groups."*" { announce-leaders = on, preferred-leader = "", skip-indexes = [] }
        synods."*" { members = [], quorums = "" }
        registers."*" { members = [], quorums = "" }
      }
      """;

  static final ConfigObject ALL =
      ConfigFactory.parseString(UNDER_NAMES)
          .withFallback(ConfigFactory.defaultReferenceUnresolved())
          .resolve()
          .getObject("troupe");

  private KnownKeys() {}

  /** Refuses a configuration that has any other key below {@code troupe}. */
  static void check(Config config) {
    Section.of(config, "troupe", TroupeConfigurationException::new).rejectUnknownKeys(ALL);
  }
}
