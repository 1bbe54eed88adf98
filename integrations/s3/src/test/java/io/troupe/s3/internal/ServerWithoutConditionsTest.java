package io.troupe.s3.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The target against a server that answers 501 to an upload with {@code If-None-Match}. */
class ServerWithoutConditionsTest {
  private final Map<String, byte[]> objects = new ConcurrentHashMap<>();
  private final HttpServer server;
  private final Map<String, String> settings;

  ServerWithoutConditionsTest() throws IOException {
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
      String path = request.getRequestURI().getPath();
      byte[] body = request.getRequestBody().readAllBytes();
      if (request.getRequestMethod().equals("HEAD")) {
        request.sendResponseHeaders(objects.containsKey(path) ? 200 : 404, -1);
      } else if (request.getRequestHeaders().containsKey("If-None-Match")) {
        request.sendResponseHeaders(501, -1);
      } else {
        objects.put(path, body);
        request.sendResponseHeaders(200, -1);
      }
    }
  }

  private BackupTarget open() throws IOException {
    S3Settings read = S3Settings.read(key -> Optional.ofNullable(settings.get(key)));
    return new S3Target(new Location("bucket", ""), read, 10, 1_000);
  }

  @Test
  void the_error_names_the_setting() throws IOException {
    try (BackupTarget target = open()) {
      assertThatIOException()
          .isThrownBy(() -> target.create("a", new byte[] {1}))
          .withMessageContainingAll("501", "troupe.s3.conditional-writes = off");
    }
  }

  @Test
  void with_the_setting_an_object_is_stored_and_not_overwritten() throws IOException {
    settings.put("troupe.s3.conditional-writes", "off");
    try (BackupTarget target = open()) {
      assertThat(target.create("a", new byte[] {1})).isTrue();
      assertThat(target.create("a", new byte[] {2})).isFalse();
    }
    assertThat(objects.get("/bucket/a")).containsExactly(1);
  }
}
