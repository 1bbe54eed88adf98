package io.troupe.management.internal.security;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.NodeKind;
import io.troupe.actors.spi.NodePorts;
import java.net.InetSocketAddress;

/** Judges the address of a management port. Pure. */
public final class Exposure {
  private Exposure() {}

  /** A name that does not resolve counts as every address. */
  public static boolean isBeyondLoopback(InetSocketAddress address) {
    return address.isUnresolved() || !address.getAddress().isLoopbackAddress();
  }

  /**
   * Refuses a server whose tokens and data would cross a network in clear text.
   *
   * @param fix the sentence that says how this port gets TLS
   * @throws TroupeConfigurationException with the fix
   */
  public static void requireTls(
      Config config, InetSocketAddress address, boolean hasTls, String fix) {
    NodeKind kind = NodeKind.of(config);
    if (kind.isServer()
        && isBeyondLoopback(address)
        && !hasTls
        && !NodePorts.isNetworkPrivate(config)) {
      throw new TroupeConfigurationException(
          ("%s. Its management port listens on %s without TLS, so whoever reads the network gets"
                  + " tokens and data. %s. %s")
              .formatted(
                  kind.whyServer(), address.getHostString(), fix, NodePorts.OR_PRIVATE_NETWORK));
    }
  }
}
