package io.troupe.management.internal.security;

import io.troupe.persistence.internal.settings.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;

/**
 * The TLS of the management port.
 *
 * @param asksForCertificates whether clients may present one. None must: probes have none
 */
public record Tls(SSLContext context, boolean asksForCertificates) {

  /** Loads the stores; empty if no key store is configured. */
  public static Optional<Tls> read(Section section) {
    Optional<KeyStore> keys = load(section, "tls.key-store");
    Optional<KeyStore> trusted = load(section, "tls.trust-store");
    if (keys.isEmpty() && trusted.isPresent()) {
      throw section.invalid("tls.key-store", "a trust store needs a key store too");
    } else if (keys.isEmpty()) {
      return Optional.empty();
    } else if (trusted.isPresent() == section.list("tls.client-names").isEmpty()) {
      throw section.invalid(
          "tls.client-names", "set both this and troupe.management.tls.trust-store, or neither");
    }
    try {
      return Optional.of(new Tls(context(section, keys.get(), trusted), trusted.isPresent()));
    } catch (GeneralSecurityException e) {
      throw section.invalid("tls.key-store", "its key must have the store's password (" + e + ")");
    }
  }

  public SSLEngine newEngine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setWantClientAuth(asksForCertificates);
    return engine;
  }

  private static SSLContext context(Section section, KeyStore keys, Optional<KeyStore> trusted)
      throws GeneralSecurityException {
    boolean hasKey = false;
    for (String alias : Collections.list(keys.aliases())) {
      hasKey |= keys.isKeyEntry(alias);
    }
    if (!hasKey) {
      throw section.invalid("tls.key-store", "it has no private key");
    }
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, section.text("tls.key-store-password").toCharArray());
    TrustManagerFactory others =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    others.init(trusted.orElse(keys));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), others.getTrustManagers(), null);
    return context;
  }

  private static Optional<KeyStore> load(Section section, String key) {
    char[] password = section.text(key + "-password").toCharArray();
    return section.file(key).map(file -> load(section, key, file, password));
  }

  private static KeyStore load(Section section, String key, Path file, char[] password) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw section.invalid(key, file + " is not a file that this process can read");
    }
    try {
      return KeyStore.getInstance(file.toFile(), password);
    } catch (IOException | GeneralSecurityException e) {
      throw section.invalid(
          key,
          "%s must be a PKCS12 or JKS file whose password is %s-password (%s)"
              .formatted(file, section.pathOf(key), e.getMessage()));
    }
  }
}
