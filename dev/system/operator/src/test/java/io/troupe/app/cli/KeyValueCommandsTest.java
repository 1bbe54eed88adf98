package io.troupe.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.troupe.app.http.AppSettings;
import io.troupe.app.node.AppNode;
import io.troupe.cli.client.Credentials;
import io.troupe.testkit.multijvm.Waiting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code put}, {@code get}, {@code delete} and {@code status}, against a real node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class KeyValueCommandsTest {
  private AppNode node;
  private String url;

  /** The exit code of a command, and what it printed. */
  private record Ran(int exitCode, String out, String err, ByteArrayOutputStream value) {}

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    node = AppNode.start(AppSettings.ofOneNode(directory));
    url = "http://127.0.0.1:" + node.httpAddress().getPort();
    Waiting.until(
        "a first write",
        Duration.ofMinutes(1),
        () -> Optional.of(run("put", "first", "x")).filter(ran -> ran.exitCode() == 0));
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void a_value_is_put_replaced_read_and_deleted() {
    assertThat(run("put", "a key", "one").out()).startsWith("created a key, ETag \"");
    assertThat(run("put", "a key", "two").out()).startsWith("replaced a key");
    assertThat(run("get", "a key").value().toString(UTF_8)).isEqualTo("two");
    assertThat(run("delete", "a key").out()).isEqualToIgnoringNewLines("removed a key");
    assertThat(run("get", "a key").exitCode()).isEqualTo(1);
  }

  @Test
  void a_weak_read_tells_the_node_its_age() throws IOException {
    HttpServer echo = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    echo.createContext(
        "/",
        request -> {
          try (request) {
            request.sendResponseHeaders(200, 0);
            String header = request.getRequestHeaders().getFirst("Cache-Control");
            request.getResponseBody().write(header.getBytes(UTF_8));
          }
        });
    echo.start();
    try {
      String at = "http://127.0.0.1:" + echo.getAddress().getPort();
      assertThat(runAt(at, new byte[0], "get", "--max-age", "600", "key").value().toString(UTF_8))
          .isEqualTo("max-age=600");
    } finally {
      echo.stop(0);
    }
    assertThat(run("get", "--max-age", "600", "first").value().toString(UTF_8)).isEqualTo("x");
    assertThat(run("get", "--max-age", "-1", "first").exitCode()).isEqualTo(2);
  }

  @Test
  void a_value_from_standard_input_comes_back_byte_for_byte() {
    byte[] value = {0, -1, '\n', -61};

    assertThat(runAt(url, value, "put", "bytes", "-").exitCode()).isZero();

    assertThat(run("get", "bytes").value().toByteArray()).isEqualTo(value);
  }

  @Test
  void a_write_whose_condition_fails_ends_with_1_and_changes_nothing() {
    assertThat(run("put", "--if-absent", "lock", "me").exitCode()).isZero();
    String etag = run("get", "--etag", "lock").err().replaceAll("\\D", "");

    assertThat(run("put", "--if-absent", "lock", "you").exitCode()).isEqualTo(1);
    assertThat(run("put", "--if-match", etag + "0", "lock", "you").exitCode()).isEqualTo(1);
    assertThat(run("delete", "--if-match", etag + "0", "lock").exitCode()).isEqualTo(1);
    assertThat(run("get", "lock").value().toString(UTF_8)).isEqualTo("me");
    assertThat(run("put", "--if-match", etag, "lock", "you").exitCode()).isZero();
  }

  @Test
  void status_shows_the_role_as_a_table_or_as_json() {
    assertThat(run("status").out()).containsPattern("node-1 +leader +\\d+ +node-1");
    assertThat(run("status", "--json").out()).contains("\"role\" : \"leader\"");
  }

  @Test
  void a_node_that_is_not_there_ends_a_command_with_3() throws IOException {
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.1", 0));
      String nobody = "http://127.0.0.1:" + notListening.getLocalPort();

      Ran put = runAt(nobody, new byte[0], "put", "key", "value");

      assertThat(put.exitCode()).isEqualTo(3);
      assertThat(put.err()).startsWith("troupe: no node answers at " + nobody);
      assertThat(runAt(nobody, new byte[0], "status").exitCode()).isEqualTo(3);
    }
  }

  @Test
  void a_write_without_an_answer_ends_with_4() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      CompletableFuture<Ran> put =
          CompletableFuture.supplyAsync(
              () ->
                  runAt(
                      "http://127.0.0.1:" + server.getLocalPort(),
                      new byte[0],
                      "put",
                      "key",
                      "value"),
              task -> new Thread(task).start());
      try (Socket connection = server.accept()) {
        assertThat(connection.getInputStream().read()).isEqualTo('P');
      }

      assertThat(put.join().exitCode()).isEqualTo(4);
      assertThat(put.join().err()).contains("may have happened or not");
    }
  }

  @Test
  void a_token_is_sent_with_the_request(@TempDir Path directory) throws Exception {
    Path token = Files.writeString(directory.resolve("token"), "the-token\n");
    KvClient client = new KvClient(url, Credentials.token(token.toString(), Map.of()));
    HttpResponse<byte[]> response = client.send(client.key("first"));

    assertThat(response.request().headers().firstValue("Authorization"))
        .contains("Bearer the-token");
    assertThat(run("get", "key", "--token-file", "no-such-file").exitCode()).isEqualTo(2);
  }

  @Test
  void a_wrong_command_line_ends_with_2() {
    assertThat(run("put", "--if-match", "1", "--if-absent", "key", "value").exitCode())
        .isEqualTo(2);
    assertThat(runAt("no URL", new byte[0], "get", "key").exitCode()).isEqualTo(2);
  }

  private Ran run(String... arguments) {
    return runAt(url, new byte[0], arguments);
  }

  private static Ran runAt(String url, byte[] input, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    int exitCode =
        new TroupeCommand(new ByteArrayInputStream(input), value)
            .execute(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                Stream.concat(Stream.of(arguments), Stream.of("--url", url))
                    .toArray(String[]::new));
    return new Ran(exitCode, out.toString(), err.toString(), value);
  }
}
