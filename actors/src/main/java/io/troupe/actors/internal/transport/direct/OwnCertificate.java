package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.spi.TlsPorts;
import io.troupe.actors.spi.TrialHandshake;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;

/**
 * Finds the certificates that this node shows to other nodes. No provider of TLS tells them, and
 * its files may be newer, so this begins a handshake in memory. Thread-safe.
 */
public final class OwnCertificate {

  /** A server has chosen its certificate after the client's first hello, or after its second. */
  private static final int MAX_STEPS = 8;

  private OwnCertificate() {}

  /** Does nothing without TLS. Call it at the node's start, when Artery reads its files too. */
  public static void watch(ActorSystem<?> system) {
    Tls.of((ExtendedActorSystem) system.classicSystem())
        .ifPresent(tls ->
            TlsPorts.get(system)
                .watch(
                    TlsPorts.BETWEEN_NODES,
                    () -> new TlsPorts.State(chainOf(tls.engines()), whyUnusable(system))));
  }

  /** The files are also tried for a provider that will read them only at the next start. */
  private static Optional<String> whyUnusable(ActorSystem<?> system) {
    return TlsCheck.usesStores(system)
        ? ReloadedEngines.of(system.classicSystem()).whyUnusable()
        : Optional.empty();
  }

  private static List<X509Certificate> chainOf(SSLEngineProvider engines) throws SSLException {
    SSLEngine client = engines.createClientSSLEngine("localhost", 0);
    SSLEngine server = engines.createServerSSLEngine("localhost", 0);
    for (int step = 0; step < MAX_STEPS; step++) {
      TrialHandshake.pass(client, server);
      SSLSession session = server.getHandshakeSession();
      if (session != null && session.getLocalCertificates() != null) {
        return Stream.of(session.getLocalCertificates()).map(X509Certificate.class::cast).toList();
      }
      TrialHandshake.pass(server, client);
    }
    return List.of();
  }
}
