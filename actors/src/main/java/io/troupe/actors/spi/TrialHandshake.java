package io.troupe.actors.spi;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/** A handshake of TLS between two engines in memory, which tries stores before they are used. */
public final class TrialHandshake {

  /** A step passes at most one record in each direction. */
  private static final int MAX_STEPS = 64;

  private TrialHandshake() {}

  /** Returns why two new engines do not agree; empty if each has accepted the other. */
  public static Optional<SSLException> failureOf(SSLEngine client, SSLEngine server) {
    try {
      client.beginHandshake();
      server.beginHandshake();
      for (int step = 0; step < MAX_STEPS; step++) {
        pass(client, server);
        pass(server, client);
        if (isDone(client) && isDone(server)) {
          return Optional.empty();
        }
      }
      return Optional.of(new SSLException("the handshake does not end"));
    } catch (SSLException refused) {
      return Optional.of(refused);
    } catch (RuntimeException refused) { // as for a trust store without certificates
      return Optional.of(new SSLException(refused));
    }
  }

  private static boolean isDone(SSLEngine engine) {
    return engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;
  }

  /** Gives an engine what the other has to send next. */
  public static void pass(SSLEngine from, SSLEngine to) throws SSLException {
    ByteBuffer packet = ByteBuffer.allocate(from.getSession().getPacketBufferSize());
    from.wrap(ByteBuffer.allocate(0), packet);
    to.unwrap(packet.flip(), ByteBuffer.allocate(to.getSession().getApplicationBufferSize()));
    for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
      task.run();
    }
  }

  /** Returns why a trust store is of no use; empty if Java trusts any certificate in it. */
  public static Optional<String> whyTrustsNobody(KeyStore trusted) throws GeneralSecurityException {
    for (String alias : Collections.list(trusted.aliases())) {
      if (trusted.getCertificate(alias) != null) {
        return Optional.empty();
      }
    }
    return Optional.of(
        "it has no certificate that Java trusts, as after openssl pkcs12 -export -nokeys. Make it"
            + " with keytool -importcert");
  }
}
