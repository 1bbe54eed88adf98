package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;

/**
 * Shrinks limits that Troupe treats otherwise once a user has set them. A setting below {@value
 * #SECTION} replaces the setting of that name, and counts as its default.
 */
final class SimulatedDefaults {
  static final String SECTION = "as-default";

  private static final ConfigOrigin REFERENCE =
      ConfigFactory.parseResources("reference.conf")
          .getValue("troupe.sharding.raft.retained-bytes")
          .origin();

  private SimulatedDefaults() {}

  static Config applyTo(Config settings) {
    Config result = settings;
    if (settings.hasPath(SECTION)) {
      for (var entry : settings.getConfig(SECTION).entrySet()) {
        result = result.withValue(entry.getKey(), entry.getValue().withOrigin(REFERENCE));
      }
    }
    return result;
  }
}
