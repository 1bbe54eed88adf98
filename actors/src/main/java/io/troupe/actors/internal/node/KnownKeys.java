package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.Defaults;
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

  /** The keys of the modules that Troupe's own class loader finds. */
  static final ConfigObject ALL =
      ConfigFactory.parseString(UNDER_NAMES)
          .resolveWith(Defaults.ofTroupe())
          .withFallback(Defaults.ofTroupe())
          .getObject("troupe");

  private KnownKeys() {}

  /** Refuses a configuration that has any other key below {@code troupe}. */
  static void check(Config config) {
    check(config, ALL);
  }

  /** Also accepts the keys of the modules that only the application's class loader finds. */
  static void check(Config config, ClassLoader loader) {
    check(config, ALL.withFallback(Defaults.of(loader).getObject("troupe")));
  }

  private static void check(Config config, ConfigObject known) {
    Section.of(config, "troupe", TroupeConfigurationException::new).rejectUnknownKeys(known);
  }
}
