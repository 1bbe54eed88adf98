package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.Connections;
import io.troupe.actors.spi.TlsPorts;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words the faults of a node's connections, and the end of its certificate. Pure. */
final class ConnectionCheck {
  private static final Duration NOTICE = Duration.ofDays(14);

  /** Tools renew a certificate when a third of its time is left, which must raise no alarm. */
  private static final int LAST_PART = 4;

  private static final String RENEW =
      "renew it. If the files are renewed already, restart the node, and see \"Certificate"
          + " rotation\" in docs/operate/configuration.md";

  private ConnectionCheck() {}

  static List<Finding> findings(NodeId self, Connections connections, Instant now) {
    List<Finding> findings = new ArrayList<>();
    for (Connections.BlockedPort port : connections.blockedPorts()) {
      findings.add(
          FindingCode.DIRECT_PORT_BLOCKED.of(
              List.of(port.node()),
              "node %s is not reached at Troupe's own port %s (%s), so Artery carries its traffic, which is slower"
                  .formatted(port.node(), port.address(), port.why()),
              "set troupe.gateway.direct.port, and open that port in the firewall or the service"
                  + " mesh"));
    }
    connections
        .failedHandshakes()
        .forEach((address, why) ->
            findings.add(
                FindingCode.TLS_HANDSHAKE_FAILS.of(
                    "the TLS handshake with the node at %s fails: %s".formatted(address, why),
                    "check the certificates, their host names and the trust stores of both"
                        + " nodes")));
    connections
        .tls()
        .forEach((port, tls) -> {
          String user =
              port.equals(TlsPorts.BETWEEN_NODES)
                  ? "node " + self
                  : "the " + port + " of node " + self;
          tls.firstToExpire().flatMap(it -> ofCertificate(user, it, now)).ifPresent(findings::add);
          tls.whyUnusable().map(why -> unusable(user, why)).ifPresent(findings::add);
        });
    return findings;
  }

  private static Finding unusable(String user, String why) {
    return FindingCode.CERTIFICATE_UNUSABLE.of(
        user + " keeps its old certificates, if it has any, as its files cannot work: " + why,
        "correct the files, and do not restart the node before that");
  }

  private static Optional<Finding> ofCertificate(
      String user, X509Certificate certificate, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    Duration left = Duration.between(now, end);
    Duration whole = Duration.between(certificate.getNotBefore().toInstant(), end);
    String which =
        "the certificate %s that %s uses"
            .formatted(certificate.getSubjectX500Principal().getName(), user);
    if (left.isNegative()) {
      return Optional.of(
          FindingCode.CERTIFICATE_EXPIRED.of(
              which + " has expired at " + end + ", so new connections may fail", RENEW));
    }
    return left.compareTo(NOTICE) < 0 && left.compareTo(whole.dividedBy(LAST_PART)) < 0
        ? Optional.of(FindingCode.CERTIFICATE_EXPIRES.of(which + " expires at " + end, RENEW))
        : Optional.empty();
  }
}
