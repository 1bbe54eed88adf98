package io.troupe.sharding.internal.switching;

import io.troupe.sharding.internal.base.SwitchSettings;

/** Says on which side each type runs. Thread-safe. */
final class SwitchedTypes {
  private final SwitchSettings settings;

  SwitchedTypes(SwitchSettings settings) {
    this.settings = settings;
  }

  boolean isOnPekko(String type) {
    return settings.onPekko().contains(type);
  }

  boolean isAnyOnPekko() {
    return !settings.onPekko().isEmpty();
  }

  /**
   * Notes that the application is about to start a type, or a proxy of it.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if the lists of types leave it out
   */
  void starts(String type) {
    settings.requireListed(type);
  }
}
