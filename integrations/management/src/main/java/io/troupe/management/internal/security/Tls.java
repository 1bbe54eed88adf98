package io.troupe.management.internal.security;

import io.troupe.actors.spi.TlsPorts;
import io.troupe.actors.spi.TrialHandshake;
import io.troupe.persistence.internal.settings.Section;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS of the management port. A new connection uses the stores as they are then. Thread-safe.
 */
public final class Tls {
  private static final Logger LOG = LoggerFactory.getLogger(Tls.class);
  private static final int MAX_COMPARED_BYTES = 1 << 20;

  private final Section section;

  /** Whether clients may present a certificate. None must: probes have none. */
  private final boolean asksForCertificates;

  private List<ByteString> lastRead;
  private Loaded inUse;
  private @Nullable String whyUnusable;

  /**
   * @param whyNoClients why the trust store is of no use
   */
  private record Loaded(
      SSLContext context, List<X509Certificate> chain, Optional<String> whyNoClients) {}

  private Tls(Section section, List<ByteString> stores, Loaded first) {
    this.section = section;
    this.asksForCertificates = section.file("tls.trust-store").isPresent();
    this.lastRead = stores;
    this.inUse = first;
    this.whyUnusable = first.whyNoClients().orElse(null);
  }

  /** Loads the stores; empty if no key store is configured. */
  public static Optional<Tls> read(Section section) {
    List<ByteString> stores = bytesOfStores(section);
    return loadContext(section).map(first -> new Tls(section, stores, first));
  }

  /**
   * Loads the stores again if they have changed. Stores that cannot be used leave the old ones in
   * use.
   */
  public synchronized SSLContext context() {
    List<ByteString> stores = bytesOfStores(section);
    if (!stores.equals(lastRead)) {
      lastRead = stores;
      renew();
    }
    return inUse.context();
  }

  /** Reads the files. Tries unusable ones again, as a certificate may have become valid. */
  public synchronized TlsPorts.State state() {
    if (whyUnusable != null) {
      lastRead = List.of();
    }
    context();
    return new TlsPorts.State(inUse.chain(), Optional.ofNullable(whyUnusable));
  }

  private void renew() {
    String before = whyUnusable;
    try {
      Loaded next = loadContext(section).orElseThrow();
      whyUnusable = next.whyNoClients().or(() -> whyNoHandshake(next)).orElse(null);
      if (whyUnusable == null) {
        inUse = next;
        LOG.info("The management port uses its renewed key store and trust store");
      }
    } catch (RuntimeException e) {
      whyUnusable = String.valueOf(e.getMessage());
    }
    if (whyUnusable != null && !whyUnusable.equals(before)) {
      LOG.warn("The management port keeps its old certificates: {}", whyUnusable);
    }
  }

  /**
   * The port does not know whom its clients trust, so the trial's client trusts the port's chain.
   */
  private Optional<String> whyNoHandshake(Loaded next) {
    String failure = "no handshake succeeds with " + section.pathOf("tls.key-store") + ": ";
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (X509Certificate certificate : next.chain()) {
        trusted.setCertificateEntry("own-" + trusted.size(), certificate);
      }
      next.chain().get(0).checkValidity();
      SSLContext client = SSLContext.getInstance("TLS");
      client.init(null, trustManagersOf(trusted), null);
      SSLEngine caller = client.createSSLEngine();
      caller.setUseClientMode(true);
      return TrialHandshake.failureOf(caller, serverOf(next.context()))
          .map(why -> failure + why.getMessage());
    } catch (IOException | GeneralSecurityException invalid) {
      return Optional.of(
          failure + "its certificate is not valid now (" + invalid.getMessage() + ")");
    }
  }

  private static TrustManager[] trustManagersOf(KeyStore trusted) throws GeneralSecurityException {
    TrustManagerFactory others =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    others.init(trusted);
    return others.getTrustManagers();
  }

  /** Compares bytes, as a renewed file may have the time and the size of the old one. */
  private static List<ByteString> bytesOfStores(Section section) {
    return Stream.of("tls.key-store", "tls.trust-store")
        .flatMap(key -> section.file(key).stream())
        .map(Tls::bytesOf)
        .toList();
  }

  private static ByteString bytesOf(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return ByteString.fromArrayUnsafe(in.readNBytes(MAX_COMPARED_BYTES));
    } catch (IOException reportedWhenLoaded) {
      return ByteString.emptyByteString();
    }
  }

  private static Optional<Loaded> loadContext(Section section) {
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
      return Optional.of(newContext(section, keys.get(), trusted));
    } catch (GeneralSecurityException e) {
      throw section.invalid("tls.key-store", "its key must have the store's password (" + e + ")");
    }
  }

  public SSLEngine newEngine() {
    return serverOf(context());
  }

  private SSLEngine serverOf(SSLContext stores) {
    SSLEngine engine = stores.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setWantClientAuth(asksForCertificates);
    return engine;
  }

  private static Loaded newContext(Section section, KeyStore keys, Optional<KeyStore> trusted)
      throws GeneralSecurityException {
    List<X509Certificate> chain = new ArrayList<>();
    for (String alias : Collections.list(keys.aliases())) {
      if (keys.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
        Stream.of(keys.getCertificateChain(alias))
            .map(X509Certificate.class::cast)
            .forEach(chain::add);
      }
    }
    if (chain.isEmpty()) {
      throw section.invalid("tls.key-store", "it has no private key");
    }
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, section.text("tls.key-store-password").toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trustManagersOf(trusted.orElse(keys)), null);
    return new Loaded(
        context,
        List.copyOf(chain),
        TrialHandshake.whyTrustsNobody(trusted.orElse(keys))
            .map(why -> section.pathOf("tls.trust-store") + ": " + why));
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
