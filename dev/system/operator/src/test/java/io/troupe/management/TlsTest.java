package io.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.List;
import java.util.concurrent.CompletionException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class TlsTest {
  private static final String PASSWORD = "of-a-test";

  @Test
  void
      only_a_trusted_certificate_with_a_listed_name_opens_the_closed_routes_and_both_stores_are_renewed(
          @TempDir Path directory) throws Exception {
    Path nodeFile = directory.resolve("node.p12");
    KeyStore own = generate(nodeFile, "node");
    KeyStore operator = generate(directory.resolve("operator.p12"), "operator");
    KeyStore forged = generate(directory.resolve("forged.p12"), "operator");
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("node", own.getCertificate("key"));
    trusted.setCertificateEntry("operator", operator.getCertificate("key"));
    try (OutputStream out = Files.newOutputStream(directory.resolve("trusted.p12"))) {
      trusted.store(out, PASSWORD.toCharArray());
    }
    String settings =
        """
        troupe.management { server = on }
        troupe.management.tls {
          key-store = "%1$s/node.p12", key-store-password = %2$s
          trust-store = "%1$s/trusted.p12", trust-store-password = %2$s
          client-names = [operator]
        }
        """
            .formatted(directory, PASSWORD);

    try (PlainApplication application = new PlainApplication(settings)) {
      ManagementClient node = new ManagementClient(application.system());
      String at = "https://127.0.0.1:" + node.port();

      assertThat(status(operator, trusted, at + "/troupe/jobs")).isEqualTo(200);
      assertThat(status(own, trusted, at + "/troupe/jobs")).isEqualTo(401);
      assertThat(status(trusted, trusted, at + "/troupe/jobs")).isEqualTo(401);
      assertThat(status(trusted, trusted, at + "/troupe/groups")).isEqualTo(200);
      assertThatThrownBy(() -> status(forged, trusted, at + "/troupe/jobs"))
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(IOException.class);

      Files.writeString(nodeFile, "half written");
      assertThat(status(operator, trusted, at + "/troupe/jobs")).isEqualTo(200);

      // From here on, both sides have and trust only the third key.
      Files.copy(directory.resolve("forged.p12"), nodeFile, StandardCopyOption.REPLACE_EXISTING);
      Files.copy(nodeFile, directory.resolve("trusted.p12"), StandardCopyOption.REPLACE_EXISTING);
      assertThat(status(forged, forged, at + "/troupe/jobs")).isEqualTo(200);
      assertThatThrownBy(() -> status(operator, forged, at + "/troupe/jobs"))
          .hasCauseInstanceOf(IOException.class);
    }
    String wrong = settings + "troupe.management.tls.key-store-password = another";
    assertThatThrownBy(
            () -> Troupe.check("test", ConfigFactory.load(ConfigFactory.parseString(wrong))))
        .hasMessageContaining("troupe.management.tls.key-store-password");
  }

  /**
   * @param keys the client presents no certificate if this has no key
   */
  private static int status(KeyStore keys, KeyStore trusted, String url) throws Exception {
    KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
    own.init(keys, PASSWORD.toCharArray());
    TrustManagerFactory others = TrustManagerFactory.getInstance("PKIX");
    others.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), others.getTrustManagers(), null);
    HttpClient client = HttpClient.newBuilder().sslContext(context).build();
    return ManagementClient.send(client, url, "GET", "").status();
  }

  private static KeyStore generate(Path file, String name) throws Exception {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-genkeypair",
            "-alias",
            "key",
            "-keyalg",
            "EC",
            "-dname",
            "CN=" + name + ",O=Test",
            "-ext",
            "san=ip:127.0.0.1",
            "-keystore",
            file.toString(),
            "-storepass",
            PASSWORD);
    Process keytool =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(keytool.waitFor()).isZero();
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }
}
