package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks the management port of a node. */
final class ManagementClient {
  static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final ActorSystem<?> system;
  private final List<String> always;

  record Answer(int status, String body, HttpHeaders headers) {
    JsonNode json() {
      try {
        return MAPPER.readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(status + " " + body, e);
      }
    }

    void assertRefused(int expected, String detail) {
      assertThat(status).as(body).isEqualTo(expected);
      assertThat(json().path("outcome").asText()).isEqualTo("refused");
      assertThat(json().path("detail").asText()).contains(detail);
    }
  }

  /**
   * @param always the names and values of headers that each request has
   */
  ManagementClient(ActorSystem<?> system, String... always) {
    this.system = system;
    this.always = List.of(always);
  }

  ActorSystem<?> system() {
    return system;
  }

  int port() {
    return TroupeManagement.get(system())
        .address()
        .toCompletableFuture()
        .join()
        .orElseThrow()
        .getPort();
  }

  Answer get(String path, String... headers) {
    return send(port(), "GET", path, "", withAlways(headers));
  }

  Answer post(String path, String json) {
    return send(port(), "POST", path, json, withAlways("Content-Type", "application/json"));
  }

  private String[] withAlways(String... headers) {
    return Stream.concat(always.stream(), Stream.of(headers)).toArray(String[]::new);
  }

  /** Starts a job, and returns it when it has ended. */
  JsonNode job(String path, String json) {
    Answer begun = post(path, json);
    assertThat(begun.status()).as(begun.body()).isEqualTo(202);
    String location = begun.headers().firstValue("Location").orElseThrow();
    return until(
        "the job ends",
        () -> get(location).json(),
        job -> !job.get("state").asText().equals("running"));
  }

  /** Returns what a dashboard that is opened now gets first. */
  JsonNode dashboard() {
    URI url = URI.create("http://127.0.0.1:" + port() + "/troupe/dashboard/events");
    HttpResponse<Stream<String>> response =
        CLIENT.sendAsync(HttpRequest.newBuilder(url).build(), BodyHandlers.ofLines()).join();
    try (Stream<String> lines = response.body()) {
      String json =
          lines
              .findFirst()
              .filter(it -> it.startsWith("data: "))
              .map(it -> it.substring("data: ".length()))
              .orElse("{}");
      return new Answer(response.statusCode(), json, response.headers()).json();
    }
  }

  /** Sends a text on a new connection, and returns all that comes until that ends. */
  String raw(String request) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  Socket connect() throws IOException {
    Socket socket = new Socket("127.0.0.1", port());
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  static Answer send(int port, String method, String path, String body, String... headers) {
    return send(CLIENT, "http://127.0.0.1:" + port + path, method, body, headers);
  }

  static Answer send(HttpClient client, String url, String method, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(TIMEOUT)
            .method(method, BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    HttpResponse<String> response =
        client.sendAsync(request.build(), BodyHandlers.ofString()).join();
    return new Answer(response.statusCode(), response.body(), response.headers());
  }
}
