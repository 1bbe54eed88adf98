package io.troupe.s3.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The target against a server that refuses an upload which does not ask for encryption. */
class ServerSideEncryptionTest {
  private static final String HEADER = "x-amz-server-side-encryption";

  private final List<String> uploads = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final Map<String, String> settings;

  ServerSideEncryptionTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    settings = SeaweedServer.settings(server.getAddress().getPort());
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  private void serve(HttpExchange request) throws IOException {
    try (request) {
      request.getRequestBody().readAllBytes();
      String algorithm = request.getRequestHeaders().getFirst(HEADER);
      if (request.getRequestMethod().equals("HEAD")) {
        request.sendResponseHeaders(algorithm == null ? 404 : 400, -1);
      } else {
        uploads.add(
            algorithm + " " + request.getRequestHeaders().getFirst(HEADER + "-aws-kms-key-id"));
        request.sendResponseHeaders(algorithm == null ? 403 : 200, -1);
      }
    }
  }

  private void upload(String algorithm, String key) throws IOException {
    settings.put("troupe.s3.server-side-encryption", algorithm);
    settings.put("troupe.s3.kms-key-id", key);
    S3Settings read = S3Settings.read(name -> Optional.ofNullable(settings.get(name)));
    try (BackupTarget target = new S3Target(new Location("bucket", ""), read, 10, 1_000)) {
      target.create("a", new byte[] {1});
    }
  }

  @ParameterizedTest
  @CsvSource({"AES256,,AES256 null", ",alias/a,aws:kms alias/a", "aws:kms:dsse,b,aws:kms:dsse b"})
  void an_upload_asks_for_what_the_settings_say(String algorithm, String key, String headers)
      throws IOException {
    upload(algorithm, key);

    assertThat(uploads).containsOnly(headers);
  }

  @ParameterizedTest
  @CsvSource({",,403", "on,,AES256", "AES256,a,kms-key-id"})
  void a_missing_or_wrong_setting_is_named(String algorithm, String key, String hint) {
    assertThatIOException()
        .isThrownBy(() -> upload(algorithm, key))
        .withMessageContainingAll("troupe.s3.server-side-encryption", hint);
  }

  @Test
  void a_node_takes_the_keys_from_the_config_of_its_actor_system() throws IOException {
    settings.put("troupe.s3.server-side-encryption", "AES256");
    Config config = ConfigFactory.parseMap(settings).withFallback(ConfigFactory.defaultReference());

    try (BackupTarget target = BackupModule.open(URI.create("s3://bucket"), config)) {
      target.create("a", new byte[] {1});
    }

    assertThat(uploads).containsOnly("AES256 null");
  }
}
