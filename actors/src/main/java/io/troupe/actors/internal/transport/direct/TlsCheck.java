package io.troupe.actors.internal.transport.direct;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.Collections;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.artery.tcp.ConfigSSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;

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
    if (WITH_STORES.contains(config.getString(Tls.PROVIDER))
        && system.settings().setup().get(SSLEngineProviderSetup.class).isEmpty()) {
      checkStores(config);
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

  static void checkStores(Config config) {
    requireKey(config, load(config, "key-store"));
    KeyStore unused = load(config, "trust-store");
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
