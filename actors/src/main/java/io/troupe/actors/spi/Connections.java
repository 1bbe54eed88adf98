package io.troupe.actors.spi;

import io.troupe.protocols.NodeId;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a node's connections to other nodes at one moment, for health and metrics.
 *
 * @param failedHandshakes why TLS fails, by the Pekko address of the other node
 * @param tls by the name of each port that has TLS
 */
public record Connections(
    List<BlockedPort> blockedPorts,
    Map<String, String> failedHandshakes,
    Map<String, TlsPorts.State> tls) {

  /** Returns the certificate that expires first, of those that any port shows. */
  public Optional<X509Certificate> certificate() {
    return tls.values().stream()
        .flatMap(port -> port.chain().stream())
        .min(Comparator.comparing(X509Certificate::getNotAfter));
  }

  /**
   * A node that answers through Artery, and has not answered at Troupe's own port for ten seconds.
   *
   * @param address the host and that port
   */
  public record BlockedPort(NodeId node, String address, String why) {}
}
