package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.common.TroupeDispatcher;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the certificates that this node shows to other nodes. No provider of TLS tells them, and
 * its files may be newer, so this begins a handshake in memory. Thread-safe.
 */
public final class OwnCertificate {
  private static final Logger LOG = LoggerFactory.getLogger(OwnCertificate.class);
  private static final long FRESH_NANOS = Duration.ofSeconds(5).toNanos();

  /** A server has chosen its certificate after the client's first hello, or after its second. */
  private static final int MAX_STEPS = 8;

  private final SSLEngineProvider engines;
  private final Executor blocking;
  private volatile @Nullable X509Certificate firstToExpire;
  private long lookedNanos = System.nanoTime();

  private OwnCertificate(SSLEngineProvider engines, Executor blocking) {
    this.engines = engines;
    this.blocking = blocking;
  }

  /** Returns nothing without TLS. Call it at the node's start, when Artery reads its files too. */
  public static Optional<OwnCertificate> of(ActorSystem<?> system) {
    Optional<OwnCertificate> own =
        Tls.of((ExtendedActorSystem) system.classicSystem())
            .map(
                tls ->
                    new OwnCertificate(
                        tls.engines(), system.dispatchers().lookup(TroupeDispatcher.IO)));
    own.ifPresent(OwnCertificate::look);
    return own;
  }

  /** Returns the certificate of the chain that expires first, as last seen. Does not block. */
  public synchronized Optional<X509Certificate> firstToExpire() {
    if (System.nanoTime() - lookedNanos >= FRESH_NANOS) {
      lookedNanos = System.nanoTime();
      blocking.execute(this::look);
    }
    return Optional.ofNullable(firstToExpire);
  }

  private void look() {
    try {
      chain()
          .map(X509Certificate.class::cast)
          .min(Comparator.comparing(X509Certificate::getNotAfter))
          .ifPresent(first -> firstToExpire = first);
    } catch (SSLException | RuntimeException failed) {
      LOG.debug("this node's certificate cannot be found", failed);
    }
  }

  private Stream<Certificate> chain() throws SSLException {
    SSLEngine client = engines.createClientSSLEngine("localhost", 0);
    SSLEngine server = engines.createServerSSLEngine("localhost", 0);
    for (int step = 0; step < MAX_STEPS; step++) {
      pass(client, server);
      SSLSession session = server.getHandshakeSession();
      if (session != null && session.getLocalCertificates() != null) {
        return Stream.of(session.getLocalCertificates());
      }
      pass(server, client);
    }
    return Stream.of();
  }

  private static void pass(SSLEngine from, SSLEngine to) throws SSLException {
    ByteBuffer packet = ByteBuffer.allocate(from.getSession().getPacketBufferSize());
    from.wrap(ByteBuffer.allocate(0), packet);
    to.unwrap(packet.flip(), ByteBuffer.allocate(to.getSession().getApplicationBufferSize()));
    for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
      task.run();
    }
  }
}
