package io.troupe.management.internal.security;

import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Reads the names in a client's certificate. Only this class needs {@code java.naming}. */
final class CommonNames {
  private CommonNames() {}

  /** The handshake has verified the certificate, if there is one. */
  static Stream<String> of(SSLSession session) {
    try {
      return new LdapName(session.getPeerPrincipal().getName())
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(part -> part.getValue().toString());
    } catch (SSLPeerUnverifiedException | InvalidNameException e) {
      return Stream.empty();
    }
  }
}
