package io.troupe.management;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;

/**
 * Describes clusters of two shards that have {@code troupe-management} and can store {@link Notes}.
 */
final class ManagedStores {

  private static final String SETTINGS =
      """
      troupe.sharding.shards = 2
      pekko.management.health-checks.check-timeout = 60 s
      """;

  private ManagedStores() {}

  static Rig.Builder of(int size) {
    return Rig.of(size).settings(SETTINGS + Notes.SETTINGS);
  }

  /** Describes one node without a network. */
  static Rig.Builder alone(String settings) {
    return of(1).settings(NodeSettings.NO_NETWORK + settings);
  }
}
