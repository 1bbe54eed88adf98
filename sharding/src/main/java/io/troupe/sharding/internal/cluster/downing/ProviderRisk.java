package io.troupe.sharding.internal.cluster.downing;

import com.typesafe.config.Config;
import java.util.Optional;

/** Says what a store risks with another downing provider than Troupe's. */
public final class ProviderRisk {
  private static final String KEY = "pekko.cluster.downing-provider-class";
  private static final String OF_TROUPE = "io.troupe.sharding.spi.TroupeDowningProvider";
  private static final String FIX =
      " Set it to %s on all nodes. To change it node by node, set pekko.cluster.configuration-compatibility-check.enforce-on-join = off meanwhile"
          .formatted(OF_TROUPE);

  private ProviderRisk() {}

  /**
   * Returns the risk and the fix; empty with the provider of Troupe.
   *
   * @param config of an ActorSystem that has Pekko Cluster
   */
  public static Optional<String> of(Config config) {
    String provider = config.getString(KEY);
    if (provider.equals(OF_TROUPE)) {
      return Optional.empty();
    } else if (provider.isEmpty() || provider.endsWith(".NoDowning")) {
      return Optional.of(
          KEY
              + " is not set. A node that dies stays in the Pekko Cluster until it is back at its"
              + " address: singletons do not fail over, and no member comes up or leaves."
              + FIX);
    }
    return Optional.of(
        KEY
            + " = "
            + provider
            + " does not know where the replicas are. It may end nodes that the store needs, also"
            + " all of them."
            + FIX);
  }
}
