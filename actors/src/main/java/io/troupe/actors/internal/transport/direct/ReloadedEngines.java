package io.troupe.actors.internal.transport.direct;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pekko's provider of TLS for key stores, made anew whenever the stores change. Thread-safe. */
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

  private void load() {
    try {
      if (hasLoaded) {
        TlsCheck.checkStores(system.settings().config());
      }
      SSLEngineProvider next = new ConfigSSLEngineProvider(system);
      next.createServerSSLEngine("", 0).closeOutbound(); // Pekko reads the files at the first use
      engines = next;
      if (hasLoaded) {
        LOG.info("New connections between nodes use the renewed key store and trust store");
      }
      hasLoaded = true;
    } catch (RuntimeException unusable) {
      if (!hasLoaded) {
        throw unusable;
      }
      LOG.warn("This node keeps its old certificates: {}", unusable.getMessage());
    }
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
