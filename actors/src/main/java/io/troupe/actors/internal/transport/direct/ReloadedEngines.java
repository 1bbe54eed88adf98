package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.spi.TrialHandshake;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pekko's provider of TLS for key stores, made anew whenever the stores change and work (I114).
 * Thread-safe.
 */
public final class ReloadedEngines implements Extension {
  private static final AbstractExtensionId<ReloadedEngines> ID =
      new AbstractExtensionId<>() {
        @Override
        public ReloadedEngines createExtension(ExtendedActorSystem system) {
          return new ReloadedEngines(system);
        }
      };

  private static final Logger LOG = LoggerFactory.getLogger(ReloadedEngines.class);
  private static final int MAX_COMPARED_BYTES = 1 << 20;

  private final ActorSystem system;
  private List<ByteString> lastRead = List.of();
  private SSLEngineProvider engines;
  private boolean hasLoaded;
  private @Nullable String whyUnusable;

  private ReloadedEngines(ActorSystem system) {
    this.system = system;
    this.engines = new ConfigSSLEngineProvider(system);
  }

  /** Returns the one instance that Artery and Troupe's own port share. */
  public static ReloadedEngines of(ActorSystem system) {
    return ID.get(system);
  }

  /** Returns the provider for the last stores that could be used. Reads both files. */
  public synchronized SSLEngineProvider current() {
    // A renewed file may have the time and the size of the old one.
    List<ByteString> stores = Stream.of("key-store", "trust-store").map(this::bytesOf).toList();
    if (!stores.equals(lastRead)) {
      lastRead = stores;
      load();
    }
    return engines;
  }

  /**
   * Returns why the files cannot be used; empty if they are in use and work. Tries them again, as a
   * certificate may have become valid.
   */
  synchronized Optional<String> whyUnusable() {
    if (whyUnusable != null) {
      lastRead = List.of();
    }
    current();
    return Optional.ofNullable(whyUnusable);
  }

  private void load() {
    SSLEngineProvider next = new ConfigSSLEngineProvider(system);
    if (!hasLoaded) {
      next.createServerSSLEngine("", 0).closeOutbound(); // Pekko reads the files at the first use
      engines = next;
      hasLoaded = true;
      whyUnusable = whyNotReadable().orElse(null);
      return;
    }
    String before = whyUnusable;
    whyUnusable = whyNotReadable().or(() -> whyWorse(next)).orElse(null);
    if (whyUnusable == null) {
      engines = next;
      LOG.info("The renewed key store and trust store for connections between nodes are accepted");
    } else if (!whyUnusable.equals(before)) {
      LOG.warn("This node keeps its old certificates: {}", whyUnusable);
    }
  }

  private Optional<String> whyNotReadable() {
    try {
      return TlsCheck.checkStores(system.settings().config());
    } catch (RuntimeException unreadable) {
      return Optional.of(String.valueOf(unreadable.getMessage()));
    }
  }

  /**
   * The node connects to itself, and so tries both sides of the stores. A node need not trust its
   * own certificate, so a failure counts only where the stores in use succeed.
   */
  private Optional<String> whyWorse(SSLEngineProvider next) {
    String host =
        ((ExtendedActorSystem) system).provider().getDefaultAddress().getHost().orElse("");
    try {
      return failureOf(next, host)
          .filter(failure -> failureOf(engines, host).isEmpty())
          .map(failure ->
              "no handshake succeeds with the key store and the trust store of %s*: %s"
                  .formatted(TlsCheck.SECTION, Tls.describe(failure)));
    } catch (RuntimeException unusable) {
      return Optional.of(String.valueOf(unusable.getMessage()));
    }
  }

  private static Optional<SSLException> failureOf(SSLEngineProvider stores, String host) {
    return TrialHandshake.failureOf(
        stores.createClientSSLEngine(host, 0), stores.createServerSSLEngine(host, 0));
  }

  private ByteString bytesOf(String store) {
    Path file = Path.of(system.settings().config().getString(TlsCheck.SECTION + store));
    try (InputStream in = Files.newInputStream(file)) {
      return ByteString.fromArrayUnsafe(in.readNBytes(MAX_COMPARED_BYTES));
    } catch (IOException reportedWhenLoaded) {
      return ByteString.emptyByteString();
    }
  }
}
