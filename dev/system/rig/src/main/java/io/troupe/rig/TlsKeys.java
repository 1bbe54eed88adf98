package io.troupe.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One key for all nodes of a test, in {@code node.p12}, and its certificate in {@code ca.p12}. */
public final class TlsKeys {
  public static final String PASSWORD = "changeit";

  private TlsKeys() {}

  /**
   * Writes both files, and returns the settings of the manual for them.
   *
   * @param hosts the names for which the certificate is valid, beside 127.0.0.1
   */
  public static String create(Path directory, List<String> hosts) throws IOException {
    generate(
        directory,
        "-alias node -dname CN=node -keystore node.p12 -ext san=ip:127.0.0.1"
            + hosts.stream().map(host -> ",dns:" + host).collect(Collectors.joining()));

    char[] password = PASSWORD.toCharArray();
    try (OutputStream out = Files.newOutputStream(directory.resolve("ca.p12"))) {
      KeyStore own = KeyStore.getInstance(directory.resolve("node.p12").toFile(), password);
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, password);
      trusted.setCertificateEntry("node", own.getCertificate("node"));
      trusted.store(out, password);
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
    return settings(directory);
  }

  /** Returns the settings of the manual for the two files in a directory. */
  public static String settings(Path directory) {
    return """
    pekko.remote.artery {
      transport = tls-tcp
      ssl.ssl-engine-provider = io.troupe.actors.spi.ReloadingSSLEngineProvider
      ssl.config-ssl-engine {
        key-store = "%1$s/node.p12", key-store-password = %2$s, key-password = %2$s
        trust-store = "%1$s/ca.p12", trust-store-password = %2$s
        protocol = "TLSv1.3", require-mutual-authentication = on, hostname-verification = on
      }
    }
    """
        .formatted(directory, PASSWORD);
  }

  /** Has keytool generate a key and its certificate. */
  public static void generate(Path directory, String options) throws IOException {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    String arguments =
        "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -storepass " + PASSWORD + " " + options;
    Process process =
        new ProcessBuilder(
                Stream.concat(Stream.of(keytool), Stream.of(arguments.split(" ", -1))).toList())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("keytool has failed: " + output);
    }
  }
}
