package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A client of a JSON API, which repeats a request for as long as the answer is 503. */
record Client(URI base) {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  record Answer(int status, JsonNode body) {
    JsonNode ok() {
      assertEquals(200, status, body::toString);
      return body;
    }
  }

  /** Asks until the answer is the wanted one. */
  static <T> T await(String what, Supplier<T> ask, Predicate<T> isWanted) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    T answer = ask.get();
    while (!isWanted.test(answer)) {
      if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
        fail("still waiting until " + what + "; the last answer was " + answer);
      }
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      answer = ask.get();
    }
    return answer;
  }

  JsonNode get(String path) {
    return send("GET", path, "", "").ok();
  }

  /** Posts with a new key. */
  Answer post(String path, Map<String, ?> body) {
    return post(path, UUID.randomUUID().toString(), body);
  }

  Answer post(String path, String key, Map<String, ?> body) {
    return send("POST", path, key, Http.JSON.valueToTree(body).toString());
  }

  /** Returns the path of a new cart. */
  String newCart(String customer) {
    return "api/carts/" + post("api/carts", Map.of("customer", customer)).ok().get("id").asText();
  }

  /** Returns a cart once it has left a status. */
  JsonNode cartAfter(String status, String cart) {
    return await(cart + " is not " + status, () -> get(cart), it -> !statusOf(it).equals(status));
  }

  static String statusOf(JsonNode cart) {
    return cart.at("/progress/status").asText();
  }

  Item.Stock stock(String sku) {
    for (JsonNode item : get("api/items")) {
      if (item.get("sku").asText().equals(sku)) {
        return Http.JSON.convertValue(item.get("stock"), Item.Stock.class);
      }
    }
    return fail("there is no " + sku);
  }

  Answer send(String method, String path, String key, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(base.resolve(path))
            .timeout(PATIENCE)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .method(method, BodyPublishers.ofString(body))
            .build();
    return await(path + " is answered", () -> sendOnce(request), it -> it.status() != 503);
  }

  private static Answer sendOnce(HttpRequest request) {
    try {
      HttpResponse<byte[]> response = HTTP.send(request, BodyHandlers.ofByteArray());
      return new Answer(response.statusCode(), Http.JSON.readTree(response.body()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
