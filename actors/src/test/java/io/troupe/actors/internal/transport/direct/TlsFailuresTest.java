package io.troupe.actors.internal.transport.direct;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class TlsFailuresTest {
  @Test
  void a_connection_that_closes_during_its_handshake_blames_no_certificate() {
    assertThat(Tls.isRejection(new SSLException(new ClosedChannelException()))).isFalse();
    assertThat(Tls.isRejection(new SSLException(new CertificateExpiredException()))).isTrue();
    assertThat(Tls.isRejection(new SSLHandshakeException("Received fatal alert"))).isTrue();
  }
}
