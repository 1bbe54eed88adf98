package shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import shop.local.Provider;

class PostsTest {
  @Test
  void a_cancelled_request_closes_its_connection_although_the_body_never_ends() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      CompletableFuture<Boolean> hasHeaders = new CompletableFuture<>();
      var attempt =
          Posts.post(
                  "http://127.0.0.1:" + server.getLocalPort(),
                  "",
                  "key",
                  head -> {
                    hasHeaders.complete(true);
                    return BodySubscribers.discarding();
                  })
              .thenAccept(Posts::check);
      try (Socket connection = server.accept()) {
        connection.setSoTimeout(30_000);
        assertEquals('P', connection.getInputStream().read());
        connection
            .getOutputStream()
            .write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n".getBytes(UTF_8));
        hasHeaders.get(30, TimeUnit.SECONDS);

        attempt.toCompletableFuture().cancel(true);

        connection.getInputStream().readAllBytes(); // times out unless the client closes
      }
    }
  }

  @Test
  void a_pause_is_a_number_of_seconds_or_a_date() {
    Instant now = Instant.parse("2033-11-06T08:49:00Z");
    for (String text :
        List.of(
            "37",
            "Sun, 06 Nov 2033 08:49:37 GMT",
            "Sunday, 06-Nov-33 08:49:37 GMT",
            "Sun Nov  6 08:49:37 2033")) {
      assertEquals(Optional.of(Duration.ofSeconds(37)), Posts.pauseOf(text, now), text);
    }
    for (String text : List.of("", "-1", "soon")) {
      assertEquals(Optional.empty(), Posts.pauseOf(text, now), text);
    }
  }

  @Test
  void no_failure_shows_a_token_in_the_address() throws IOException {
    try (Http server = new Http(0, request -> Http.Response.error(404, "No."))) {
      for (String path : List.of("secret?token=secret", "a secret")) {
        Exception failure = assertThrows(Exception.class, () -> send(server.uri() + path, 1));
        assertFalse(failure.toString().contains("secret"), failure::toString);
      }
    }
  }

  @Test
  void the_provider_refuses_another_request_with_a_key_and_forgets_the_key_after_a_day()
      throws IOException {
    Provider provider = new Provider();
    try (Http server = new Http(0, provider::answer)) {
      String charges = server.uri() + "charges";
      send(charges, 1);
      send(charges, 1);
      assertThrows(CompletionException.class, () -> send(charges, 2));
      assertEquals(1, provider.charges().size());

      provider.setClock(Clock.offset(Clock.systemUTC(), Duration.ofHours(25)));
      send(charges, 1);
      assertEquals(2, provider.charges().size());
    }
  }

  private static void send(String address, int cents) throws IOException {
    Posts.send(address, Map.of("cents", cents), "key").toCompletableFuture().join();
  }
}
