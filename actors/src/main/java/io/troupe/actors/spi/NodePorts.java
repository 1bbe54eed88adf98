package io.troupe.actors.spi;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import java.util.Optional;

/** Judges the ports between the nodes. Pure. */
public final class NodePorts {

  /** The alternative to TLS, as the last sentence of a refusal. */
  public static final String OR_PRIVATE_NETWORK =
      "If only trusted programs can reach or read this network, as in a service mesh, set"
          + " troupe.private-network = on instead. See docs/operate/security.md";

  private static final String ARTERY = "pekko.remote.artery.";

  private NodePorts() {}

  /** Returns whether the configuration declares that the ports of a server need no TLS. */
  public static boolean isNetworkPrivate(Config config) {
    return config.getBoolean("troupe.private-network");
  }

  /**
   * Refuses a server that any program could join. Loopback is no exception: a proxy may pass on
   * connections from there.
   *
   * @throws TroupeConfigurationException naming both fixes
   */
  public static void requireProtection(Config config) {
    NodeKind kind = NodeKind.of(config);
    if (isNetworkPrivate(config) || !kind.isServer() || !NodeKind.hasRemoting(config)) {
      return;
    }
    Optional<String> fix = missingProtection(config);
    if (fix.isPresent()) {
      throw new TroupeConfigurationException(
          ("%s. Without mutual TLS, whoever reaches the ports between the nodes can read and change"
                  + " all data. Set %s, with certificates, on all nodes. %s")
              .formatted(kind.whyServer(), fix.get(), OR_PRIVATE_NETWORK));
    }
  }

  /** Returns the setting without which whoever reaches the ports can act as a node. */
  private static Optional<String> missingProtection(Config config) {
    String mutual = ARTERY + "ssl.config-ssl-engine.require-mutual-authentication";
    if (!config.getString(ARTERY + "transport").equalsIgnoreCase("tls-tcp")) {
      return Optional.of(ARTERY + "transport = tls-tcp");
    }
    return config.getBoolean(mutual) ? Optional.empty() : Optional.of(mutual + " = on");
  }
}
