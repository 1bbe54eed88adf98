package io.troupe.actors.internal.transport.direct;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.TrialHandshake;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.slf4j.LoggerFactory;

/**
 * Loads the keys of TLS when a node starts. Artery does so with its first connection, and then only
 * fails to connect, again and again.
 */
public final class TlsCheck {
  static final String SECTION = "pekko.remote.artery.ssl.config-ssl-engine.";

  private static final List<String> WITH_STORES =
      List.of(
          ConfigSSLEngineProvider.class.getName(),
          "io.troupe.actors.spi.ReloadingSSLEngineProvider");

  private TlsCheck() {}

  /**
   * Does nothing unless Artery uses TLS.
   *
   * @throws TroupeConfigurationException naming the key and the fix, and never a password
   */
  public static void run(ActorSystem<?> system) {
    Config config = system.settings().config();
    if (!Tls.isOn(config)) {
      return;
    }
    if (usesStores(system)) {
      checkStores(config).ifPresent(LoggerFactory.getLogger(TlsCheck.class)::error);
    }
    try {
      Tls.of((ExtendedActorSystem) Adapter.toClassic(system))
          .orElseThrow()
          .tryEngine(system.address().getHost().orElse(""));
    } catch (RuntimeException unusable) {
      Throwable cause = unusable.getCause() == null ? unusable : unusable.getCause();
      throw new TroupeConfigurationException(
          "pekko.remote.artery.ssl: TLS cannot be set up ("
              + cause
              + "). Check the keys, the protocol and the algorithms in that section",
          unusable);
    }
  }

  /** Returns whether the provider of TLS reads Pekko's key store and trust store. */
  static boolean usesStores(ActorSystem<?> system) {
    return WITH_STORES.contains(system.settings().config().getString(Tls.PROVIDER))
        && system.settings().setup().get(SSLEngineProviderSetup.class).isEmpty();
  }

  /** Throws unless both stores open. Returns why the trust store is of no use all the same. */
  static Optional<String> checkStores(Config config) {
    requireKey(config, load(config, "key-store"));
    String setting = SECTION + "trust-store = " + config.getString(SECTION + "trust-store");
    try {
      return TrialHandshake.whyTrustsNobody(load(config, "trust-store"))
          .map(why -> setting + ": " + why);
    } catch (GeneralSecurityException unreadable) {
      throw new TroupeConfigurationException(setting + " cannot be read", unreadable);
    }
  }

  private static KeyStore load(Config config, String name) {
    String file = config.getString(SECTION + name);
    String setting = SECTION + name + " = " + file;
    if (!Files.isRegularFile(Path.of(file)) || !Files.isReadable(Path.of(file))) {
      throw new TroupeConfigurationException(
          "%s: there is no such file that user %s may read. Name a PKCS #12 or JKS file"
              .formatted(setting, System.getProperty("user.name")));
    }
    try (InputStream in = Files.newInputStream(Path.of(file))) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(in, config.getString(SECTION + name + "-password").toCharArray());
      return store;
    } catch (IOException | GeneralSecurityException unreadable) {
      throw new TroupeConfigurationException(
          unreadable.getCause() instanceof UnrecoverableKeyException
              ? SECTION
                  + name
                  + "-password does not open "
                  + file
                  + ". Set the password of that file"
              : setting
                  + " is no PKCS #12 or JKS file. Convert PEM files with openssl pkcs12 -export",
          unreadable);
    }
  }

  /** Without a key, the node can accept no connection. */
  private static void requireKey(Config config, KeyStore store) {
    String file = config.getString(SECTION + "key-store");
    char[] password = config.getString(SECTION + "key-password").toCharArray();
    try {
      for (String alias : Collections.list(store.aliases())) {
        if (store.getKey(alias, password) != null) {
          return;
        }
      }
    } catch (GeneralSecurityException locked) {
      throw new TroupeConfigurationException(
          SECTION
              + "key-password does not open the key in "
              + file
              + ". Mostly it is the same as key-store-password",
          locked);
    }
    throw new TroupeConfigurationException(
        SECTION
            + "key-store = "
            + file
            + " has no private key. Name the file with this node's key and certificate");
  }
}
